package org.candour.application.people.organisations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.people.organisations.DirectoryFixture.contact;
import static org.candour.application.people.organisations.DirectoryFixture.refusedFields;
import static org.candour.application.people.organisations.DirectoryFixture.school;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Commands;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.NewContact;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReturnCommand;
import org.candour.domain.body.Organisation;
import org.candour.domain.body.Register;
import org.candour.domain.criteria.Value;
import org.candour.domain.pathway.Owner;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.Roster;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A named organisation")
class OrganisationsTest {
  @Test
  void needs_a_location_only_if_another_has_its_name(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    done(unit.add(school("St Mary's Primary", "")));

    assertThat(refusedFields(unit.add(school(" st. marys  primary", ""))))
        .containsExactly("location");
    done(unit.add(school("St Mary's Primary", "Ashby")));
    assertThat(unit.directory().organisations())
        .extracting(Organisation::displayName)
        .containsExactly("St Mary's Primary", "St Mary's Primary (Ashby)");
  }

  @Test
  void is_refused_with_every_bad_detail_named(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String school = done(unit.add(school("Mill School", ""))).organisation();

    assertThat(
            refusedFields(
                unit.add(
                    new OrganisationDetails(
                        school, " ", "", Optional.of("office"), Optional.of("ring")))))
        .containsExactly("agency", "name", "mailbox", "telephone");
  }

  @Test
  void is_not_added_if_its_contact_is_refused(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    NewContact contact = new NewContact("Jo", "not an address", Optional.empty());

    assertThat(
            refusedFields(
                unit.execute(
                    "ann",
                    new OrganisationCommand.AddOrganisation(
                        school("Mill School", ""), Optional.of(contact), false))))
        .containsExactly("contact.address");
    assertThat(unit.directory().organisations()).isEmpty();
    assertThat(
            unit.casework()
                .partnerships()
                .resolveCaller(unit.user("ann"))
                .orElseThrow()
                .framework()
                .organisations())
        .isEmpty();
  }

  @Test
  void is_kept_by_the_business_unit_alone(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = unit.addSchool("Mill School", "jo");

    assertThat(unit.casework().organisations().view(unit.user("jo"))).isEmpty();
    assertThat(
            unit.execute(
                "jo",
                new OrganisationCommand.AddOrganisation(
                    school("Weir School", ""), Optional.empty(), false)))
        .isInstanceOf(Outcome.Refused.class);
    assertThat(unit.execute("jo", new OrganisationCommand.AddContact(mill, contact("eve"), true)))
        .isInstanceOf(Outcome.NotFound.class);
  }

  @Test
  void is_unknown_to_another_organisations_contact(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = unit.addSchool("Mill School", "jo");
    String weir = unit.addSchool("Weir School", "sam");
    done(unit.execute("ann", new OrganisationCommand.AddContact(weir, contact("invitee"), true)));

    Roster seen =
        unit.casework().people().view(unit.user("jo"), Optional.empty()).orElseThrow().roster();
    assertThat(seen.people()).extracting(PersonId::value).containsExactlyInAnyOrder("ann", "jo");
    assertThat(seen.held())
        .extracting(status -> status.appointment().agency())
        .containsExactly("council", mill);
    assertThat(
            unit.casework()
                .people()
                .view(unit.user("ann"), Optional.empty())
                .orElseThrow()
                .roster()
                .people())
        .hasSize(4);
    assertThat(
            unit.casework()
                .cases()
                .refer(
                    unit.user("jo"),
                    new ReferralCommand.Refer("rapid", weir, Map.of(), Map.of()),
                    CommandOptions.now()))
        .asString()
        .contains("for your own agency")
        .doesNotContain("Weir");
  }

  @Test
  void never_sees_another_schools_referral_request_or_return(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = unit.addSchool("Mill School", "jo");
    String weir = unit.addSchool("Weir School", "sam");
    unit.addSchool("Hill School", "kim");
    String reference = unit.refer("jo", mill);
    unit.onCase(reference, DirectoryFixture.RECORD_REQUEST);
    unit.onCase(reference, Commands.nameAgencies(mill, weir));
    done(
        unit.casework()
            .returns()
            .execute(
                unit.user("jo"),
                reference,
                new ReturnCommand.SendReturn(
                    "review-1",
                    "returns",
                    mill,
                    Optional.of("return"),
                    Map.of("note", new Value.Text("Seen on Monday.")),
                    Map.of()),
                CommandOptions.now()));

    assertThat(unit.view("jo", reference).history().toString())
        .contains("A fall.", "Seen on Monday.");
    assertThat(unit.view("sam", reference).history().toString())
        .doesNotContain("A fall.", "Seen on Monday.", mill);
    assertThat(
            unit.casework()
                .returns()
                .view(unit.user("sam"), new ReturnLocator(reference, "review-1", "returns", mill)))
        .isEmpty();
    assertThat(
            unit.casework()
                .returns()
                .view(unit.user("sam"), new ReturnLocator(reference, "review-1", "returns", weir)))
        .map(ReturnView::agencyName)
        .contains("Weir School");
    assertThat(unit.casework().cases().view(unit.user("kim"), reference)).isEmpty();
  }

  @Test
  void keeps_the_selected_response_with_its_draft_but_not_among_its_answers(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = unit.addSchool("Mill School", "jo");
    String reference = unit.refer("ann", "council");
    unit.onCase(reference, DirectoryFixture.RECORD_REQUEST);
    unit.onCase(reference, Commands.nameAgencies(mill));
    ReturnCommand choose =
        new ReturnCommand.SaveReturn(
            "review-1",
            "returns",
            mill,
            Map.of(ReturnView.CHOSEN, new Value.Choice("return")),
            Map.of());
    done(
        unit.casework()
            .returns()
            .execute(unit.user("jo"), reference, choose, CommandOptions.now()));

    ReturnView draft =
        unit.casework()
            .returns()
            .view(unit.user("jo"), new ReturnLocator(reference, "review-1", "returns", mill))
            .orElseThrow();
    assertThat(draft.chosen()).contains("return");
    assertThat(draft.seen()).isEmpty();
  }

  @Test
  void can_share_a_contact_who_then_has_one_account_and_two_returns(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String mill = unit.addSchool("Mill School", "jo");
    String weir = unit.addSchool("Weir School", "jo");
    String reference = unit.refer("ann", "council");
    unit.onCase(reference, DirectoryFixture.RECORD_REQUEST);
    unit.onCase(reference, Commands.nameAgencies(mill, weir));

    assertThat(List.of(mill, weir))
        .allSatisfy(
            school -> {
              assertThat(unit.directory().contactsOf(school))
                  .extracting(OrganisationContact::person)
                  .containsExactly(new PersonId("jo"));
              assertThat(
                      unit.casework()
                          .returns()
                          .view(
                              unit.user("jo"),
                              new ReturnLocator(reference, "review-1", "returns", school)))
                  .isPresent();
            });
  }

  @Test
  void keeps_its_id_when_renamed_and_archived_and_owes_nothing_asked_of_every_agency(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    String id = done(unit.add(school("Mill School", ""))).organisation();
    done(
        unit.execute(
            "ann",
            new OrganisationCommand.ChangeOrganisation(id, school("Mill Academy", ""), true)));

    Register register = unit.directory().caller().framework().register();
    assertThat(register.agencyName(id)).isEqualTo("Mill Academy");
    assertThat(unit.directory().find(id)).map(Organisation::archived).contains(true);
    assertThat(new Owner.EveryAgency(Optional.empty(), "every agency").asked(Set.of(), register))
        .contains("schools")
        .doesNotContain(id);
  }

  @Test
  void is_not_added_under_a_variant_of_a_listed_name_without_a_location(TestStore db) {
    DirectoryFixture unit = DirectoryFixture.on(db);
    unit.addSchool("St Bede's Primary School", "jo");

    assertThat(refusedFields(unit.execute("ann", adding("St Bedes Primary", ""))))
        .containsExactly("location");
    done(unit.execute("ann", adding("St Bedes Primary", "Weir")));
  }

  private static OrganisationCommand adding(String name, String location) {
    return new OrganisationCommand.AddOrganisation(school(name, location), Optional.empty(), false);
  }
}

package org.candour.application.reviews.contacts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.RequestedReturnsFixture;
import org.candour.application.SearchScenario;
import org.candour.application.Siblings;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.Families;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.store.PersonRow;
import org.candour.application.messaging.mail.MailItem;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.document.write.pdf.Letterhead;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.OnDate;
import org.candour.engine.Northshire;
import org.candour.engine.contacts.Contact;
import org.candour.engine.contacts.Contacts;
import org.candour.engine.contacts.Promise;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relationship;
import org.candour.engine.family.Relatives;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.Test;

@OnDatabase
class ContactServiceTest {

  private record Scenario(Casework casework, TenantUser unit, String reference) {
    static Scenario on(TestStore db) {
      Casework casework = RequestedReturnsFixture.referred(db).casework();
      TenantUser unit = db.user("ann");
      Value yes = new Value.YesNo(true);
      ReferralCommand.Refer referral =
          new ReferralCommand.Refer(
              "rapid",
              "council",
              Map.of("child", yes, "abuse", yes),
              Map.of("summary", new Value.Text("A fall.")),
              ReferralCommand.ReferredFamily.of(
                  Map.of(), List.of(Map.of("name", new Value.Text("Ann Reed")))));
      return new Scenario(
          casework,
          unit,
          done(casework.cases().refer(unit, referral, CommandOptions.now())).reference());
    }

    CaseView execute(CaseCommand command) {
      String tag = casework.cases().view(unit, reference).orElseThrow().tag();
      return done(
          casework
              .cases()
              .execute(unit, reference, command, CommandOptions.now().withVersionTag(tag)));
    }

    Contacts contacts() {
      return casework.contacts().view(unit, reference).orElseThrow().contacts();
    }
  }

  private static CaseView done(Outcome<CaseView> outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Done.class);
    return ((Outcome.Done<CaseView>) outcome).result();
  }

  @Test
  void a_contact_keeps_the_reason_for_not_following_the_procedure(TestStore db) {
    Scenario scenario = Scenario.on(db);
    var note = new ContactCommand.NoteContact("relative-1", "She rang.");

    CaseView view =
        done(
            scenario
                .casework()
                .cases()
                .execute(scenario.unit(), scenario.reference(), note, Commands.because("Agreed.")));

    assertThat(view.history().get(view.history().size() - 1).event().textOf("why"))
        .isEqualTo("Agreed.");
  }

  @Test
  void the_overview_follows_a_change_to_the_contacts_that_it_has_kept(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Siblings family = Siblings.in(at.panel(), Northshire.FIRST, at.reference());
    Casework node = family.casework();
    Supplier<Optional<PersonId>> lead =
        () ->
            node.overview()
                .view(at.manager(), at.reference())
                .flatMap(overview -> overview.contacts())
                .orElseThrow()
                .lead();
    assertThat(lead.get()).isEmpty();

    family.execute(new ContactCommand.NameFamilyContact(at.manager().person()));

    assertThat(lead.get()).contains(at.manager().person());
  }

  @Test
  void every_detail_can_be_erased_even_a_date(TestStore db) {
    Scenario scenario = Scenario.on(db);
    List<JournalEntry> history =
        scenario
            .execute(
                new ContactCommand.ChangeContactDetails(
                    "relative-1",
                    Map.of(
                        "telephone",
                        new Value.Text("01632 960 001"),
                        "date-to-avoid",
                        new Value.Moment(new OnDate(LocalDate.of(2025, 5, 6))))))
            .history();
    long sequence = history.get(history.size() - 1).sequence();
    assertThat(scenario.contacts().people().get(0).detail("date-to-avoid")).contains("6 May 2025");

    scenario.execute(
        new ErasureCommand.Erase(
            List.of(
                new ErasureCommand.Erase.Answer(sequence, "telephone"),
                new ErasureCommand.Erase.Answer(sequence, "date-to-avoid")),
            "Asked to."));

    assertThat(scenario.contacts().people().get(0).details().values())
        .containsOnly(new Value.Erased());
  }

  @Test
  void a_letter_takes_the_name_and_address_from_the_family_record(TestStore db) {
    Scenario scenario = Scenario.on(db);
    scenario.execute(
        new FamilyCommand.ChangeFamilyMember(
            "relative-1", Map.of("address", new Value.Text("1 Oast Lane, Ashmere"))));
    ContactsView view =
        scenario.casework().contacts().view(scenario.unit(), scenario.reference()).orElseThrow();
    Letterhead letterhead = new Letterhead("Ashmere", List.of(), Optional.empty());

    assertThat(view.contacts().people())
        .extracting(
            person ->
                new ContactLetterBuilder(view, person, letterhead)
                    .build(ContactLetter.INVITATION)
                    .addressBlock()
                    .get(0))
        .containsExactly("Ann Reed\n1 Oast Lane\nAshmere", "[name]");
  }

  @Test
  void every_letter_offers_condolence_once_in_words_for_its_reader(TestStore db) {
    Scenario scenario = Scenario.on(db);
    scenario.execute(
        new FamilyCommand.ChangeFamilyMember(
            "relative-1", Families.details("relationship=mother")));
    scenario.execute(
        new FamilyCommand.AddRelative(
            Families.details(
                "relationship=sister;born=" + (LondonTime.dayOf(TestStore.NOW).getYear() - 14))));
    assertThat(letters(scenario, "relative-1"))
        .hasSize(4)
        .noneMatch(text -> text.contains("very sorry"));

    scenario.execute(new FamilyCommand.RecordDeath("subject", Optional.empty(), Optional.empty()));

    assertThat(letters(scenario, "relative-1"))
        .allSatisfy(
            text -> assertThat(text).containsOnlyOnce("very sorry").contains("condolences"));
    assertThat(letters(scenario, "relative-2"))
        .allSatisfy(
            text ->
                assertThat(text)
                    .containsOnlyOnce("very sorry")
                    .contains("adult you trust")
                    .doesNotContain("condolences", "inquest"));
  }

  private static List<String> letters(Scenario scenario, String member) {
    ContactsView view =
        scenario.casework().contacts().view(scenario.unit(), scenario.reference()).orElseThrow();
    var builder =
        new ContactLetterBuilder(
            view,
            view.contacts().person(member).orElseThrow(),
            new Letterhead("Ashmere", List.of(), Optional.empty()));
    return Stream.of(ContactLetter.values())
        .map(letter -> builder.build(letter).toString())
        .toList();
  }

  @Test
  void numbers_practitioners_and_promises_in_order(TestStore db) {
    Scenario scenario = Scenario.on(db);
    for (String name : List.of("Al", "Bo")) {
      scenario.execute(new ContactCommand.AddPractitioner(Map.of("name", new Value.Text(name))));
      scenario.execute(
          new ContactCommand.MakePromise(
              "relative-1", "Ring about " + name, LocalDate.of(2099, 1, 1)));
    }
    scenario.execute(new ContactCommand.ClosePromise("promise-2", "Rang."));

    assertThat(scenario.contacts().people())
        .extracting(Contact::id)
        .containsExactly("relative-1", "practitioner-1", "practitioner-2", "subject");
    assertThat(scenario.contacts().promises())
        .extracting(Promise::isOpen)
        .containsExactly(true, false);
  }

  @Test
  void is_found_by_an_agency_contact_only_once_they_are_named_as_the_lead(TestStore db) {
    new PanelFixture(db, TestStore.NOW).appoint("officer", "police", "agency", Optional.empty());
    Scenario scenario = Scenario.on(db);
    TenantUser officer = db.user("officer");
    assertThat(scenario.casework().contacts().view(officer, scenario.reference())).isEmpty();

    scenario.execute(new ContactCommand.NameFamilyContact(officer.person()));

    assertThat(
            scenario
                .casework()
                .contacts()
                .view(officer, scenario.reference())
                .orElseThrow()
                .contacts()
                .people())
        .filteredOn(Contact::isIncluded)
        .extracting(Contact::name)
        .containsExactly("Ann Reed");
    assertThat(scenario.casework().lists().find(officer, scenario.reference(), 1).rows())
        .hasSize(1);
  }

  @Test
  void emails_the_person_who_is_named_as_the_lead(TestStore db) {
    new PanelFixture(db, TestStore.NOW).appoint("officer", "police", "agency", Optional.empty());
    PersonId officer = new PersonId("officer");
    db.savePerson(new PersonRow(officer, "Officer", Optional.of("officer@example.org")));
    Scenario scenario = Scenario.on(db);

    scenario.execute(new ContactCommand.NameFamilyContact(officer));

    MailOutbox outbox =
        new MailOutbox(
            db.store(), TestStore.newCache(), () -> TestStore.NOW.plus(Duration.ofHours(1)));
    assertThat(outbox.next(db.here()).orElseThrow().items())
        .extracting(MailItem::subject)
        .contains("You are the family contact (" + scenario.reference() + ")");
  }

  @Test
  void a_referral_can_give_three_subjects_one_mother_wherever_she_is_listed(TestStore db) {
    Scenario scenario = Scenario.on(db);
    Map<String, Value> facts = Map.of("child", new Value.YesNo(true));
    ReferralCommand.ReferredFamily family =
        new ReferralCommand.ReferredFamily(
            Map.of(),
            List.of(
                Families.details("name=Joy Finch;relationship=child;related-to=relative-2"),
                Families.details(
                    "relationship=mother;related-to=subject;second-relationship=mother;second-related-to=relative-3"),
                Families.details("name=Sam Finch")),
            Map.of(0, facts, 2, facts));
    ReferralCommand.Refer refer =
        new ReferralCommand.Refer(
            "rapid",
            "council",
            facts,
            Map.of("summary", new Value.Text("A fire.")),
            Optional.of(family));

    Family recorded =
        done(scenario.casework().cases().refer(scenario.unit(), refer, CommandOptions.now()))
            .family();

    FamilyMember mother = recorded.member("relative-2").orElseThrow();
    assertThat(recorded.subjects())
        .hasSize(3)
        .allMatch(subject -> new Relatives(recorded).is(mother, Relationship.MOTHER, subject));
  }

  @Test
  void a_referral_can_list_a_relative_before_their_subject(TestStore db) {
    Scenario scenario = Scenario.on(db);
    Map<String, Value> facts = Map.of("child", new Value.YesNo(true));
    ReferralCommand.ReferredFamily family =
        new ReferralCommand.ReferredFamily(
            Families.details("do-not-contact=yes"),
            List.of(
                Families.details("relationship=father;related-to=relative-2"),
                Families.details("name=Sam Finch")),
            Map.of(1, facts));
    CaseView view =
        done(
            scenario
                .casework()
                .cases()
                .refer(
                    scenario.unit(),
                    new ReferralCommand.Refer(
                        "rapid",
                        "council",
                        facts,
                        Map.of("summary", new Value.Text("A fire.")),
                        Optional.of(family)),
                    CommandOptions.now()));
    Contacts contacts =
        new Scenario(scenario.casework(), scenario.unit(), view.reference()).contacts();

    assertThat(contacts.person("relative-1").orElseThrow().description())
        .isEqualTo("Father of Sam Finch");
    assertThat(contacts.person("subject").orElseThrow().doNotContact())
        .as("a subject who is the suspect")
        .isTrue();
  }

  @Test
  void the_lead_is_not_given_the_return_that_their_employer_owes(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    at.appoint("lead", "council", "agency", Optional.empty());
    String reference = DecidedCase.referred(at);
    at.onCase("manager", reference, new AgencyCommand.NameAgencies("review-1", Set.of("council")));
    at.onCase("manager", reference, new ContactCommand.NameFamilyContact(new PersonId("lead")));

    assertThat(at.casework().lists().work(at.user("director"), true, 1).toString())
        .contains(reference);
    assertThat(at.casework().lists().work(at.user("lead"), true, 1).toString())
        .doesNotContain(reference);

    at.appoint("guest", "council", "agency", Optional.empty());
    TenantUser guest = at.user("guest");
    at.casework().access().requestAccess(guest, reference, "A visit.", CommandOptions.now());
    LocalDate until = LondonTime.dayOf(at.now()).plusDays(7);
    at.changeAccess("manager", reference, new AccessCommand.GrantAccess(guest.person(), until));
    at.onCase("manager", reference, new ContactCommand.NameFamilyContact(guest.person()));
    assertThat(at.casework().lists().work(guest, true, 1).toString())
        .as("a lead who is also in the case for another reason")
        .contains(reference);
  }
}

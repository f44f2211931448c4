package org.candour.application.cases.protections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.PanelFixture.refused;
import static org.candour.application.cases.protections.ProtectedFamily.ADDRESS;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.SearchScenario;
import org.candour.application.Siblings;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.Families;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DisclosureCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.disclosure.ReferredText;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.meetings.business.BusinessView;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.time.OnDate;
import org.candour.engine.Northshire;
import org.candour.engine.protections.RestrictedWords;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A hidden address in shared text")
class SharedAddressTest {
  private static final String MOVED = "Mother has moved to the Marlinspike refuge";
  private static final String LIGHTING = "Lighting at 27 Marlinspike Road";

  private SearchScenario at;
  private String meeting;

  private SearchScenario booked(TestStore db) {
    at = SearchScenario.on(db);
    meeting = done(at.panel().book(new OnDate(LocalDate.of(2026, 3, 2)))).status().meeting();
    return at;
  }

  private ProtectedFamily hiding(TestStore db, String address) {
    return ProtectedFamily.refer(
        booked(db), "Ivy Sloe", "name=Ros Orlebar;hide-address=yes;address=" + address);
  }

  private TenantUser memberWhoCannotOpen(ProtectedFamily family) {
    TenantUser member = at.panel().user("nurse");
    var conflict = new AccessCommand.DeclareConflict(member.person(), "A neighbour.");
    done(
        at.casework()
            .access()
            .execute(at.manager(), family.reference(), conflict, CommandOptions.now()));
    return member;
  }

  private Outcome<BusinessView> raise(TenantUser author, String title) {
    return raise(author, title, CommandOptions.now());
  }

  private Outcome<BusinessView> raise(TenantUser author, String title, CommandOptions options) {
    var item =
        new BusinessCommand.AddItem(title, "", Optional.empty(), false, "", Optional.empty());
    return at.casework().business().execute(author, "panel", meeting, item, options);
  }

  private static CommandOptions withReason() {
    return new CommandOptions(
        EntryBasis.ACT,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        Optional.of("It is needed."));
  }

  private List<String> agendaOf(TenantUser reader) {
    return at.casework().business().view(reader, "panel", meeting).orElseThrow().items().stream()
        .map(BusinessView.Item::title)
        .toList();
  }

  private List<ReferredText> toCheck() {
    return at.casework().referredTexts().list(at.manager()).orElseThrow();
  }

  @Test
  void is_found_without_its_number_in_an_item_with_no_related_case(TestStore db) {
    ProtectedFamily family = hiding(db, "27 Marlinspike Road");
    ProtectedFamily.refer(
        at,
        "Kit Hawthorn",
        "name=Una Hawthorn;address=4 Station Road;hide-address=yes",
        "name=Al Hawthorn;address=8 Zennor Rise");

    assertThat(refused(raise(at.manager(), MOVED))).contains("“Marlinspike”");
    assertThat(refused(raise(at.manager(), "A visit to Marlinspike Road")))
        .contains("“Marlinspike Road”");
    done(raise(at.manager(), "Lighting in Station Road and Zennor Rise"));

    family.allow(ADDRESS, "Marlinspike Road");
    done(raise(at.manager(), "A visit to Marlinspike Road"));
    assertThat(refused(raise(at.manager(), MOVED))).contains("“Marlinspike”");
    family.allow(ADDRESS, "Marlinspike");
    done(raise(at.manager(), MOVED));
    assertThat(toCheck()).isEmpty();
  }

  @Test
  void waits_for_the_business_unit_if_the_author_cannot_read_it(TestStore db) {
    ProtectedFamily family = hiding(db, "27 Marlinspike Road");
    TenantUser author = at.conflictedColleague(family.reference());
    TenantUser member = memberWhoCannotOpen(family);

    done(raise(author, MOVED));
    done(raise(author, "Waiting lists"));

    assertThat(agendaOf(author)).contains(MOVED);
    assertThat(agendaOf(member)).contains("Waiting lists").doesNotContain(MOVED);
    assertThat(toCheck())
        .map(text -> text.matched().reference())
        .containsExactly(family.reference());

    var confirm = new DisclosureCommand.ConfirmMatches(toCheck().get(0).id(), "Another refuge.");
    done(at.casework().referredTexts().confirm(at.manager(), confirm, CommandOptions.now()));
    assertThat(agendaOf(member)).contains(MOVED);
  }

  @Test
  void can_be_kept_with_a_reason_only_if_it_is_a_single_word(TestStore db) {
    hiding(db, "27 Marlinspike Road, Oakby, MK9 4ZQ");
    CommandOptions reason = withReason();

    for (String place : List.of("27 Marlinspike Road", "Marlinspike Road", "MK9 4ZQ")) {
      assertThat(refused(raise(at.manager(), "Lighting at " + place, reason)))
          .contains("This gives a hidden address", place);
    }
    assertThat(refused(raise(at.manager(), MOVED))).contains("part of a hidden address");
    done(raise(at.manager(), MOVED, reason));
  }

  @Test
  void that_is_hidden_later_takes_the_item_from_members_until_it_is_reworded(TestStore db) {
    ProtectedFamily family = ProtectedFamily.refer(booked(db), "Ivy Sloe", "name=Ros Orlebar");
    TenantUser member = memberWhoCannotOpen(family);
    String item = done(raise(at.manager(), LIGHTING)).items().get(0).item().id();
    done(raise(at.manager(), "Lighting at 8 Zennor Rise"));
    family.change("address=27 Marlinspike Road");
    assertThat(agendaOf(member)).contains(LIGHTING);
    assertThat(toCheck()).isEmpty();

    family.change("hide-address=yes");

    assertThat(agendaOf(member)).contains("Lighting at 8 Zennor Rise").doesNotContain(LIGHTING);
    assertThat(agendaOf(at.manager())).contains(LIGHTING);
    var confirm = new DisclosureCommand.ConfirmMatches(toCheck().get(0).id(), "It is needed.");
    assertThat(
            refused(
                at.casework().referredTexts().confirm(at.manager(), confirm, CommandOptions.now())))
        .contains("This gives a hidden address");

    var change =
        new BusinessCommand.ChangeItem(item, "Street lights", "", Optional.empty(), false, "");
    done(
        at.casework()
            .business()
            .execute(at.manager(), "panel", meeting, change, CommandOptions.now()));
    assertThat(agendaOf(member)).contains("Street lights");
    assertThat(toCheck()).isEmpty();
    at.casework().backfills().backfillProtections(member.partnership());
    List<DisclosureRepository.Task> tasks =
        db.get(tx -> tx.repository(DisclosureRepository.class).tasks(db.here()));
    assertThat(tasks).isEmpty();
  }

  @Test
  void that_is_hidden_later_outweighs_an_earlier_reason(TestStore db) {
    ProtectedFamily family =
        ProtectedFamily.refer(
            booked(db), "Ivy Sloe", "name=Ros Orlebar;address=27 Marlinspike Road");
    TenantUser member = memberWhoCannotOpen(family);
    done(raise(at.manager(), LIGHTING, withReason()));
    assertThat(agendaOf(member)).contains(LIGHTING);

    family.change("hide-address=yes");

    assertThat(toCheck()).hasSize(1);
    assertThat(agendaOf(member)).doesNotContain(LIGHTING);
  }

  @Test
  void of_everyday_words_stops_an_action_only_where_it_is_written_as_a_name(TestStore db) {
    ProtectedFamily family = hiding(db, "The Lodge, 3 Station Road");
    String reference = at.reference();
    new Siblings(at.panel(), Northshire.FIRST, reference)
        .execute(
            new FamilyCommand.AddRelative(
                Families.details(
                    "name=Eve Yaxley;hide-address=yes;address=The Lodge, 3 Station Road")));
    family.note("The grandfather works at the lodge. She is at The Lodge.");

    assertThat(family.download())
        .contains("The grandfather works at the lodge. She is at " + RestrictedWords.MARKER);
    done(agree("Ask the lodge to keep a visitor book"));
    assertThat(refused(agree("Visit her at The Lodge"))).contains("“The Lodge”");
    assertThat(refused(agree("Visit 3 station road"))).contains("“3 station road”");
  }

  @Test
  void of_everyday_words_needs_no_reason_in_an_ordinary_sentence_if_it_is_not_hidden(TestStore db) {
    at = SearchScenario.on(db);
    new Siblings(at.panel(), Northshire.FIRST, at.reference())
        .execute(
            new FamilyCommand.AddRelative(
                Families.details("name=Eve Yaxley;address=The Lodge, Station Road, Olney")));

    done(agree("Ask the lodge to keep a visitor book"));
    assertThat(refused(agree("Visit her at The Lodge"))).contains("“The Lodge”");
    assertThat(refused(agree("Visit the lodge in Olney"))).contains("“the lodge”");
  }

  private Outcome<CaseView> agree(String action) {
    var command = Commands.agreeAction(action, "police", LocalDate.of(2026, 3, 2));
    return at.casework()
        .cases()
        .execute(at.manager(), at.reference(), command, CommandOptions.now());
  }
}

package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.engine.CaseScenario.assertMessages;
import static org.candour.engine.RuleFixtures.rule;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AccessEvent.AccessGranted;
import org.candour.domain.journal.AccessEvent.AccessRequested;
import org.candour.domain.journal.AccessEvent.DeclarationsMade;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.PaperFixture;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.access.PaperSource;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.family.SeenSubjects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

@DisplayName("Before the papers of a case are shown")
class DeclarationBeforePapersTest {
  private static CaseScenario referred(Framework framework) {
    return granted(CaseScenario.referredUnder(framework).asked());
  }

  /**
   * Makes the clerk and the officer full readers, so that only the framework's own limits apply.
   */
  private static CaseScenario granted(CaseScenario story) {
    CaseScenario granted = story;
    for (PersonId person : List.of(PeopleFixtures.CLERK, PeopleFixtures.OFFICER)) {
      granted =
          granted
              .by(person)
              .does(new AccessRequested(person, Map.of("reason", new Value.Text("An audit."))))
              .by(PeopleFixtures.MANAGER)
              .does(new AccessGranted(person, TestDates.day("Tue 30 Jun 2026"), Map.of()));
    }
    return granted;
  }

  private static VisibleCase seen(CaseScenario story, PersonId by) {
    return AccessEngine.visibleTo(story.caseFile(), story.assessment(), by);
  }

  @Nested
  class Where_the_framework_asks_for_declarations {
    private final CaseScenario story = referred(Northshire.declaring());

    @Test
    void a_participant_sees_nothing_until_they_have_declared() {
      VisibleCase before = seen(story, PeopleFixtures.OFFICER);
      assertEquals(List.of("no-conflict"), before.toDeclare().stream().map(d -> d.id()).toList());
      assertEquals(List.of(), before.journal());
      assertTrue(before.assessment().facts().values().isEmpty());
      assertTrue(before.assessment().review("r1").orElseThrow().steps().isEmpty());
      CaseScenario declared =
          story
              .by(PeopleFixtures.OFFICER)
              .does(new DeclarationsMade(PeopleFixtures.OFFICER, Set.of("no-conflict")));
      VisibleCase after = seen(declared, PeopleFixtures.OFFICER);
      assertEquals(declared.caseFile().journal().size(), after.journal().size());
      assertFalse(seen(declared, PeopleFixtures.CLERK).toDeclare().isEmpty());
    }

    @Test
    void the_business_unit_and_the_scrutineer_take_no_part_and_are_not_asked() {
      assertEquals(List.of(), seen(story, PeopleFixtures.MANAGER).toDeclare());
      assertEquals(List.of(), seen(story, PeopleFixtures.SCRUTINEER).toDeclare());
    }

    @Test
    void declaring_for_another_person_or_without_being_asked_is_refused() {
      JournalEvent forThem = new DeclarationsMade(PeopleFixtures.CLERK, Set.of("no-conflict"));
      assertEquals(1, story.by(PeopleFixtures.OFFICER).isRefused(forThem).size());
      JournalEvent unknown = new DeclarationsMade(PeopleFixtures.OFFICER, Set.of("no-conflit"));
      assertMessages(
          story.by(PeopleFixtures.OFFICER).isRefused(unknown),
          "The policy has no declaration called “no-conflit”. Did you mean “no-conflict”?");
    }
  }

  @Nested
  class Where_the_framework_says_who_sees_a_paper {
    private static final Paper FORM =
        PaperFixture.of(
            "form",
            "Referral form",
            rule("NS-M-01", "The form is for the panel only."),
            "rapid",
            List.of(Paper.REFERRAL),
            List.of(
                new Paper.Access(
                    new Owner.OfBody("panel", "the Review Panel"),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty())));
    private final CaseScenario story =
        referred(Northshire.having(CaseAccessRules.notSet(), Map.of("form", FORM)));

    private static JournalEvent referral(VisibleCase visible) {
      return visible.journal().stream()
          .map(JournalEntry::event)
          .filter(ReviewEvent.ReviewOpened.class::isInstance)
          .findFirst()
          .orElseThrow();
    }

    @Test
    void others_see_that_there_was_a_referral_without_its_answers() {
      VisibleCase clerk = seen(story, PeopleFixtures.CLERK);
      assertEquals(Map.of(), referral(clerk).answers());
      assertEquals("NS-M-01", clerk.withheld().get(0).rule().orElseThrow().id().value());
      assertEquals(story.caseFile().journal().size(), clerk.journal().size());
    }

    @Test
    void others_see_nothing_of_a_file_that_belongs_to_it() {
      CaseScenario attached =
          story
              .by(PeopleFixtures.MANAGER)
              .does(CaseScenario.attaches(Paper.REFERRAL, Optional.empty()));
      JournalEvent clerk = last(seen(attached, PeopleFixtures.CLERK));
      assertEquals(Optional.of(AttachedFile.withheld()), clerk.attachedFile());
      assertEquals(Map.of(), clerk.answers());
      assertEquals(attached.last().event(), last(seen(attached, PeopleFixtures.NURSE)));
    }

    private static JournalEvent last(VisibleCase visible) {
      return visible.journal().get(visible.journal().size() - 1).event();
    }

    @Test
    void the_panel_the_business_unit_and_the_agency_that_referred_see_them() {
      for (PersonId person :
          List.of(PeopleFixtures.NURSE, PeopleFixtures.MANAGER, PeopleFixtures.OFFICER)) {
        VisibleCase visible = seen(story, person);
        assertFalse(referral(visible).answers().isEmpty(), person.value());
      }
      assertEquals(List.of(), seen(story, PeopleFixtures.NURSE).withheld());
    }

    @Test
    void everybody_is_told_which_papers_there_are_and_for_whom() {
      for (PersonId person :
          List.of(
              PeopleFixtures.NURSE,
              PeopleFixtures.MANAGER,
              PeopleFixtures.OFFICER,
              PeopleFixtures.CLERK)) {
        PaperStatus paper = seen(story, person).papers().get(0);
        assertEquals("r1", paper.review());
        assertEquals(FORM, paper.paper());
        assertEquals(List.of("the referral"), paper.drawnFrom());
        assertEquals(List.of("the Review Panel"), paper.seenBy());
        boolean isOwnPaper =
            person.equals(PeopleFixtures.NURSE) || person.equals(PeopleFixtures.MANAGER);
        assertEquals(isOwnPaper, paper.against().isEmpty(), person.value());
      }
      Reason reason = seen(story, PeopleFixtures.CLERK).papers().get(0).against().get(0);
      assertEquals("NS-M-01", reason.rule().orElseThrow().id().value());
      assertEquals(
          "“Referral form” can only be read by the Review Panel. The form is for the panel"
              + " only.",
          reason.message());
    }

    @Test
    void others_see_that_each_agency_answered_and_only_their_own_answer() {
      Paper pack =
          PaperFixture.of("pack", "Pack", FORM.rule(), "rapid", List.of("returns"), FORM.seenBy());
      CaseScenario story =
          granted(
              CaseScenario.referredUnder(
                      Northshire.having(CaseAccessRules.notSet(), Map.of("pack", pack)))
                  .returned());
      assertEquals(
          Map.of("council", "", "police", "return", "icb", ""),
          returns(seen(story, PeopleFixtures.OFFICER)));
      assertEquals(
          Map.of("council", "return", "police", "return", "icb", "return"),
          returns(seen(story, PeopleFixtures.NURSE)));
      PaperStatus paperStatus = seen(story, PeopleFixtures.NURSE).papers().get(0);
      ReviewStatus review = story.assessment().review("r1").orElseThrow();
      assertEquals(
          List.of(Optional.of("return"), Optional.of("return"), Optional.of("return")),
          PaperEngine.paperSources(
                  seen(story, PeopleFixtures.NURSE).journal(),
                  review,
                  paperStatus.paper(),
                  story.assessment().knownAt(),
                  SeenSubjects.NONE,
                  story.caseFile().frameworks())
              .stream()
              .map(PaperSource::outcome)
              .toList());
      assertEquals(
          List.of(Optional.empty(), Optional.of("return"), Optional.empty()),
          seen(story, PeopleFixtures.OFFICER).journal().stream()
              .map(JournalEntry::event)
              .filter(ProgressEvent.StepDone.class::isInstance)
              .map(ProgressEvent.StepDone.class::cast)
              .filter(done -> done.agency().isPresent())
              .map(ProgressEvent.StepDone::answer)
              .toList());
    }

    /** Returns the same case with this verdict on its referral. */
    private CaseFile withReferralVerdict(boolean effective, EntryFlag... marks) {
      CaseFile caseFile = story.caseFile();
      Verdict verdict = new Verdict(effective, List.of(marks), Map.of());
      List<JournalEntry> journal =
          caseFile.journal().stream()
              .map(
                  e ->
                      e.event() instanceof ReviewEvent.ReviewOpened
                          ? new JournalEntry(
                              e.subject(), e.sequence(), e.metadata(), e.event(), verdict)
                          : e)
              .toList();
      return caseFile.withJournal(journal);
    }

    @Test
    void the_answers_of_a_referral_without_effect_are_for_those_who_see_everything() {
      CaseFile caseFile =
          withReferralVerdict(
              false,
              new EntryFlag(
                  EntryFlag.Kind.BREACH, Optional.of("NS-F-02"), "“Safe?” is answered No."));
      Assessment assessment =
          Engine.assess(caseFile, story.assessment().knownAt(), story.assessment().about());
      assertEquals(List.of(), assessment.reviews());
      assertEquals(1, assessment.findings().size());
      VisibleCase clerk = AccessEngine.visibleTo(caseFile, assessment, PeopleFixtures.CLERK);
      assertThat(clerk.journal())
          .noneMatch(entry -> entry.event() instanceof ReviewEvent.ReviewOpened);
      assertEquals(List.of(), clerk.assessment().findings());
      for (PersonId person : List.of(PeopleFixtures.MANAGER, PeopleFixtures.OFFICER)) {
        VisibleCase visible = AccessEngine.visibleTo(caseFile, assessment, person);
        assertFalse(referral(visible).answers().isEmpty(), person.value());
        assertEquals(1, visible.assessment().findings().size());
      }
    }

    @Test
    void an_entry_flag_does_not_reveal_withheld_answers() {
      CaseFile caseFile =
          withReferralVerdict(
              true,
              new EntryFlag(
                  EntryFlag.Kind.NOTE, Optional.of("NS-F-01"), "“Summary” has no answer."),
              new EntryFlag(
                  EntryFlag.Kind.BREACH, Optional.of("NS-F-02"), "“Safe?” is answered No."),
              new EntryFlag(
                  EntryFlag.Kind.LATE, Optional.of("NS-H-01"), "Completed after the due date."));
      List<EntryFlag> seen =
          AccessEngine.visibleTo(caseFile, story.assessment(), PeopleFixtures.CLERK)
              .journal()
              .stream()
              .filter(e -> e.event() instanceof ReviewEvent.ReviewOpened)
              .flatMap(e -> e.verdict().marks().stream())
              .toList();
      assertEquals(
          List.of(EntryFlag.Kind.BREACH, EntryFlag.Kind.LATE),
          seen.stream().map(EntryFlag::kind).toList());
      assertEquals("You cannot see the details of this flag.", seen.get(0).says());
      assertEquals("Completed after the due date.", seen.get(1).says());
    }

    private static Map<String, String> returns(VisibleCase visible) {
      StepStatus returns =
          visible.assessment().review("r1").flatMap(r -> r.step("returns")).orElseThrow();
      assertEquals(StepStatus.State.MET, returns.state());
      return returns.byAgency();
    }

    @Test
    void an_unrestricted_paper_is_visible_to_all_and_grants_access_to_no_other() {
      Paper open =
          PaperFixture.of("list", "List", FORM.rule(), "rapid", List.of(Paper.REFERRAL), List.of());
      CaseScenario both =
          referred(Northshire.having(CaseAccessRules.notSet(), Map.of("form", FORM, "list", open)));
      VisibleCase clerk = seen(both, PeopleFixtures.CLERK);
      assertEquals(
          Map.of("form", false, "list", true),
          clerk.papers().stream()
              .collect(
                  Collectors.toMap(
                      paperStatus -> paperStatus.paper().id(),
                      paperStatus -> paperStatus.against().isEmpty())));
      assertEquals(Map.of(), referral(clerk).answers());
    }

    @Test
    void answers_are_withheld_until_required_declarations_are_made() {
      CaseAccessRules asks = Northshire.DECLARES;
      CaseScenario undeclared = referred(Northshire.having(asks, Map.of("form", FORM)));
      assertEquals(List.of(), seen(undeclared, PeopleFixtures.OFFICER).papers());
    }

    @Test
    void a_correction_of_withheld_answers_is_withheld_too() {
      CaseScenario corrected =
          story
              .by(PeopleFixtures.MANAGER)
              .does(
                  CaseScenario.corrects(
                      story.caseFile().journal().stream()
                          .filter(e -> e.event() instanceof ReviewEvent.ReviewOpened)
                          .findFirst()
                          .orElseThrow()
                          .sequence(),
                      "summary",
                      new org.candour.domain.criteria.Value.Text("A fall in the garden.")));
      List<JournalEntry> journal = seen(corrected, PeopleFixtures.CLERK).journal();
      assertEquals(Map.of(), journal.get(journal.size() - 1).event().answers());
    }
  }
}

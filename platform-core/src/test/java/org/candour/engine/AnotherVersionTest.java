package org.candour.engine;

import static org.candour.engine.Dates.at;
import static org.candour.engine.Dates.on;
import static org.candour.engine.Story.done;
import static org.candour.engine.Story.returns;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.engine.trial.CaseTried;
import org.candour.engine.trial.Difference;
import org.candour.engine.trial.TriedVersion;
import org.candour.framework.Framework;
import org.candour.framework.History;
import org.candour.journal.Entry;
import org.candour.journal.Happening.AgenciesNamed;
import org.candour.journal.Happening.GoesByVersion;
import org.candour.journal.Happening.SittingPlanned;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** From June, agencies have 8 days for their return instead of 10. */
@DisplayName("Migrating an open case to another policy version")
class AnotherVersionTest {
  private static final GoesByVersion SECOND = new GoesByVersion(2, Set.of("r1"));

  /**
   * Referred in May with returns requested in June, so that the returns have a deadline under
   * either version.
   */
  private final Story story =
      Story.referred(Story.blank("Thu 28 May 2026 9:00"), false)
          .on("Mon 1 Jun 2026 10:00")
          .by(People.MANAGER)
          .does(done("request"))
          .by(People.MANAGER)
          .does(new AgenciesNamed("r1", Set.of("council", "police")));

  private final Story moved = story.by(People.MANAGER).does(SECOND);

  private static String due(Story story, String step) {
    return story.step(step).due().get(0).day().map(Object::toString).orElse("none");
  }

  @Nested
  class Goes_by_it {
    @Test
    void with_what_is_open_reckoned_anew() {
      assertEquals("2026-06-10", due(story, "returns"));
      assertEquals("2026-06-08", due(moved, "returns"));
      assertEquals(2, moved.stands().reviews().get(0).version());
    }

    @Test
    void and_what_is_done_from_then_on_is_judged_by_it() {
      Story answered = moved.by(People.DIRECTOR).does(returns("council"));
      assertEquals(2, last(answered).stamp().framework());
      assertEquals(1, answered.caseFile().journal().get(3).stamp().framework());
    }

    @Test
    void but_what_happened_before_is_judged_by_the_version_of_then() {
      Story later = moved.on("Wed 10 Jun 2026 9:00");
      Story before = later.by(People.MANAGER).reports(on("Mon 1 Jun 2026"), returns("council"));
      assertEquals(1, last(before).stamp().framework());
      Story after = later.by(People.MANAGER).reports(on("Tue 9 Jun 2026"), returns("council"));
      assertEquals(2, last(after).stamp().framework());
    }

    private Entry last(Story its) {
      return its.caseFile().journal().get(its.caseFile().journal().size() - 1);
    }
  }

  @Nested
  class Does_not_go_by_it {
    private List<String> refused(Story its, GoesByVersion what) {
      return Story.says(its.by(People.MANAGER).isRefused(what));
    }

    @Test
    void before_it_is_in_force_or_when_there_is_none() {
      Story may = Story.referred(Story.blank("Thu 28 May 2026 9:00"), false);
      assertEquals(List.of("Version 2 is not in force today."), refused(may, SECOND));
      assertEquals(
          List.of("This partnership has published no version 7."),
          refused(story, new GoesByVersion(7, Set.of("r1"))));
      assertEquals(
          List.of("Version 1 is not in force today."),
          refused(moved, new GoesByVersion(1, Set.of("r1"))));
    }

    @Test
    void twice() {
      assertEquals(List.of("This case goes by version 2 already."), refused(moved, SECOND));
    }

    @Test
    void unless_the_business_unit_says_so_now() {
      assertEquals(
          List.of("The business unit says by which version of the policy a case goes."),
          Story.says(story.by(People.OFFICER).isRefused(SECOND)));
      assertEquals(
          List.of("A case goes by another version from now on, not from an earlier day."),
          Story.says(story.by(People.MANAGER).isRefusedToReport(on("Mon 1 Jun 2026"), SECOND)));
    }

    @Test
    void with_some_of_its_reviews() {
      assertEquals(
          List.of("Every review that is open goes by that version, and no other."),
          refused(story, new GoesByVersion(2, Set.of())));
    }

    @Test
    void and_never_goes_back() {
      long place = moved.caseFile().journal().size();
      assertEquals(
          List.of("By which version a case goes cannot be taken back."),
          Story.says(moved.by(People.MANAGER).isRefused(Story.withdraws(place))));
    }
  }

  @Nested
  class While_something_is_being_decided {
    private List<String> against(Story its) {
      return new TriedVersion(Northshire.FRAMEWORKS, Northshire.SECOND)
          .on(its.caseFile(), its.now().instant()).against().stream()
              .map(r -> r.says() + " " + r.remedy().orElse(""))
              .toList();
    }

    @Test
    void it_stays_until_that_is_done() {
      Story returned = Story.referred().returned();
      assertEquals(List.of(), against(returned));
      assertEquals(
          List.of(
              "“What happens next” waits for an answer: “Scrutineer's answer”. Record the"
                  + " answer first."),
          against(Story.referred().decided("review")));
      assertEquals(
          List.of("Those who decide on “What happens next” disagree. Settle that first."),
          against(returned.by(People.DIRECTOR).does(Story.disagree())));
    }

    @Test
    void it_stays_when_its_meeting_has_begun() {
      Story planned =
          Story.referred()
              .returned()
              .by(People.MANAGER)
              .does(
                  new SittingPlanned(
                      "r1",
                      "what-next",
                      "panel",
                      "m1",
                      "i1",
                      at("Wed 11 Mar 2026 14:00"),
                      Map.of()));
      assertEquals(List.of(), against(planned));
      assertEquals(
          List.of(
              "“What happens next” was to be decided on 11 March 2026 at 2pm, and nothing is"
                  + " recorded of it. Record what was decided, or set another day."),
          against(planned.on("Wed 11 Mar 2026 14:30")));
    }

    @Test
    void it_stays_where_the_version_lacks_what_it_came_to() {
      Framework lacking = Northshire.version(2, Dates.day("Mon 1 Jun 2026"), Pathway.forumReview());
      assertEquals(
          List.of(
              "Version 2 has no “Rapid review” any more. Let the case end by the version that it"
                  + " goes by."),
          new TriedVersion(new History(List.of(Northshire.FIRST, lacking)), lacking)
              .on(story.caseFile(), story.now().instant()).against().stream()
                  .map(r -> r.says() + " " + r.remedy().orElse(""))
                  .toList());
    }
  }

  @Nested
  class Is_tried {
    private CaseTried foretold(TriedVersion attempt) {
      return attempt.on(story.caseFile(), story.now().instant());
    }

    @Test
    void and_what_is_foretold_is_what_happens() {
      CaseTried published = foretold(TriedVersion.published(Northshire.FRAMEWORKS, 2));
      CaseTried draft =
          foretold(TriedVersion.draft(new History(List.of(Northshire.FIRST)), Northshire.SECOND));
      assertEquals(published, draft);
      assertEquals(
          List.of(
              sooner("Northshire Council", LocalDate.of(2026, 6, 8)),
              sooner("Northshire Police", LocalDate.of(2026, 6, 8))),
          published.differences());
    }

    private static Difference sooner(String owes, LocalDate to) {
      return new Difference(
          Difference.Kind.SOONER,
          "Rapid review",
          "Return what you hold",
          "NS-H-03",
          owes,
          "2 working days",
          false,
          Optional.of(LocalDate.of(2026, 6, 10)),
          Optional.of(to));
    }
  }
}

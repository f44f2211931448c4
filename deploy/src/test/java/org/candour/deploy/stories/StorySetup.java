package org.candour.deploy.stories;

import java.util.Map;
import org.candour.deploy.browser.BrowserUser;

/** Sets up what other users have done before a story begins. */
final class StorySetup {
  private StorySetup() {}

  /** The business unit starts a child's rapid review and requests a return from the police. */
  static String rapidReview(BrowserUser unit, String child) {
    String aCase =
        unit.refers(
            "child-rapid-review",
            "tvp",
            BrowserUser.weekdaysAgo(6),
            Map.of(
                "subject", "child",
                "subject-name", child,
                "abuse", "suspected",
                "died", "no",
                "seriously-harmed", "yes",
                "place", "our-area",
                "looked-after", "no"));
    unit.does(aCase, "threshold-agreement", "strategy-meeting", BrowserUser.weekdaysAgo(5));
    unit.does(aCase, "begin", BrowserUser.weekdaysAgo(5));
    unit.namesAgencies(aCase, "tvp");
    return aCase;
  }

  /** The panel agrees unanimously on this option at the given meeting. */
  static void decides(BrowserUser unit, String meeting, String option) {
    unit.arrive(meeting, "helen-marsh", "susan-bright", "tom-ferris");
    unit.decides(meeting, option);
    unit.answersTheRest();
    unit.allVoteFor();
    unit.press("Record the decision");
    unit.assertShows("The decision has been recorded");
  }

  static String reference(String aCase) {
    return aCase.substring(aCase.lastIndexOf('/') + 1);
  }
}

package org.candour.web.moves;

import java.util.ArrayList;
import java.util.List;
import org.candour.casework.moves.TrialView;
import org.candour.casework.store.moves.Trials.TrialRow;
import org.candour.time.At;

/**
 * View model of a dry run of a draft or a version against the open cases.
 *
 * @param state {@code none}, {@code running}, {@code done} or {@code stopped}
 * @param says the progress, as text
 * @param percent the percentage completed
 * @param counts summary sentences for the cases that are not listed, such as unchanged ones
 * @param staying the reasons why cases cannot be migrated, each with its first few cases
 */
public record TrialPage(
    String state,
    String says,
    int percent,
    List<String> counts,
    List<ChangeLine> changes,
    List<StayLine> staying) {
  private static final int NAMED = 20;

  /** A reason why cases stay on their version. */
  public record StayLine(
      String says, String remedy, String count, List<ChangeLine.CaseLine> cases, String more) {}

  static TrialPage none() {
    return new TrialPage("none", "", 0, List.of(), List.of(), List.of());
  }

  static TrialPage of(TrialView view, String base) {
    return new TrialPage(
        state(view.state()),
        says(view),
        view.cases() == 0 ? 100 : 100 * view.done() / view.cases(),
        counts(view),
        view.changes().stream().map(its -> ChangeLine.of(its, base)).toList(),
        view.staying().stream().map(its -> stay(its, base)).toList());
  }

  private static String state(TrialRow.State state) {
    return switch (state) {
      case RUNNING -> "running";
      case DONE -> "done";
      case STOPPED -> "stopped";
    };
  }

  private static String says(TrialView view) {
    String by = " by " + view.by() + " on " + new At(view.startedAt()).words() + ".";
    return switch (view.state()) {
      case RUNNING -> "Tried on " + view.done() + " of " + ChangeLine.cases(view.cases()) + ".";
      case DONE -> "Tried on " + all(view.done()) + by;
      case STOPPED ->
          "Stopped after " + view.done() + " of " + ChangeLine.cases(view.cases()) + ", begun" + by;
    };
  }

  private static String all(int done) {
    return done == 0 ? "no case, since none is running," : "all " + ChangeLine.cases(done);
  }

  private static List<String> counts(TrialView view) {
    List<String> counts = new ArrayList<>();
    if (view.same() > 0) {
      counts.add(ChangeLine.cases(view.same()) + " would stand just as now.");
    }
    if (view.there() > 0) {
      counts.add(
          ChangeLine.cases(view.there())
              + (view.there() == 1 ? " already goes by it." : " already go by it."));
    }
    if (view.others() > 0) {
      counts.add(
          ChangeLine.cases(view.others())
              + " that you cannot open would change too, or cannot go by it.");
    }
    return counts;
  }

  private static StayLine stay(TrialView.StayView its, String base) {
    int more = its.references().size() - NAMED;
    return new StayLine(
        its.says(),
        its.remedy(),
        ChangeLine.cases(its.references().size() + its.unnamed()),
        its.references().stream()
            .limit(NAMED)
            .map(one -> new ChangeLine.CaseLine(one, base + "/cases/" + one, ""))
            .toList(),
        more > 0 ? "And " + more + " more." : "");
  }
}

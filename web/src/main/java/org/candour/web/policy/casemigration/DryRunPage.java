package org.candour.web.policy.casemigration;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.policy.casemigration.DryRunRepository.TrialRow;
import org.candour.application.policy.casemigration.DryRunView;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.AtInstant;

/**
 * View model of a dry run of a draft or a version against the open cases.
 *
 * @param state {@code none}, {@code running}, {@code done} or {@code stopped}
 * @param message the progress, as text
 * @param percent the percentage completed
 * @param counts summary sentences for the cases that are not listed, such as unchanged ones
 * @param staying the reasons why cases cannot be migrated, each with its first few cases
 */
public record DryRunPage(
    String state,
    String message,
    int percent,
    List<String> counts,
    List<DryRunChangeLine> changes,
    List<StayLine> staying) {
  private static final int MAX_LISTED = 20;

  /** A reason why cases stay on their version. */
  public record StayLine(
      String message,
      String remedy,
      String count,
      List<DryRunChangeLine.CaseLine> cases,
      String more) {}

  static DryRunPage none() {
    return new DryRunPage("none", "", 0, List.of(), List.of(), List.of());
  }

  static DryRunPage of(DryRunView view, String base) {
    return new DryRunPage(
        state(view.state()),
        message(view),
        view.cases() == 0 ? 100 : 100 * view.done() / view.cases(),
        counts(view),
        view.changes().stream().map(changeView -> DryRunChangeLine.of(changeView, base)).toList(),
        view.staying().stream().map(stayView -> stay(stayView, base)).toList());
  }

  private static String state(TrialRow.State state) {
    return switch (state) {
      case RUNNING -> "running";
      case DONE -> "done";
      case STOPPED -> "stopped";
    };
  }

  private static String message(DryRunView view) {
    String by = " by " + view.by() + " on " + new AtInstant(view.startedAt()).displayText() + ".";
    return switch (view.state()) {
      case RUNNING ->
          "Checked against " + view.done() + " of " + DryRunChangeLine.cases(view.cases()) + ".";
      case DONE -> "Checked against " + all(view.done()) + by;
      case STOPPED ->
          "Stopped after "
              + view.done()
              + " of "
              + DryRunChangeLine.cases(view.cases())
              + ", started"
              + by;
    };
  }

  private static String all(int done) {
    return done == 0 ? "no cases, because none are live," : "all " + DryRunChangeLine.cases(done);
  }

  private static List<String> counts(DryRunView view) {
    List<String> counts = new ArrayList<>();
    if (view.same() > 0) {
      counts.add(DryRunChangeLine.cases(view.same()) + " would not change.");
    }
    if (view.there() > 0) {
      counts.add(
          DryRunChangeLine.cases(view.there())
              + Plural.choose(
                  view.there(), " already follows this version.", " already follow this version."));
    }
    if (view.others() > 0) {
      counts.add(
          DryRunChangeLine.cases(view.others())
              + " that you cannot see would also change, or cannot be moved.");
    }
    return counts;
  }

  private static StayLine stay(DryRunView.StayView stayView, String base) {
    int more = stayView.references().size() - MAX_LISTED;
    return new StayLine(
        stayView.message(),
        stayView.remedy(),
        DryRunChangeLine.cases(stayView.references().size() + stayView.unnamed()),
        stayView.references().stream()
            .limit(MAX_LISTED)
            .map(
                reference ->
                    new DryRunChangeLine.CaseLine(reference, base + "/cases/" + reference, ""))
            .toList(),
        more > 0 ? "And " + more + " more." : "");
  }
}

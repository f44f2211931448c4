package org.candour.web.cases;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.domain.time.LondonTime;
import org.candour.engine.tasks.Chase;
import org.candour.engine.validation.Journal;

/** Words a task's last chase and its promise, in the same way on every page. */
public final class ChaseText {
  private ChaseText() {}

  /** Returns a text such as "Called 15 Jan". */
  public static String last(Chase chase, LocalDate today) {
    return (chase.called() ? "Called " : "Reminded ") + CaseDates.brief(chase.day(), today);
  }

  /** Returns a text such as "Promised for 20 January", if a date was promised. */
  public static Optional<String> promise(Chase chase, LocalDate today) {
    return chase
        .promised()
        .map(
            day ->
                "Promised for "
                    + CaseDates.inSentence(day, today)
                    + (chase.awaitsPromise(today) ? "" : ", not received"));
  }

  /**
   * Words the last chase that the reader may know of. Only the business unit knows of calls.
   *
   * @param task the code of the task
   * @param owed whether the task is still owed. If it is not, its promise is left out
   */
  public static Optional<String> inCase(CaseView view, String task, boolean owed) {
    LocalDate today = LondonTime.dayOf(view.assessment().about());
    return Optional.ofNullable(
            Chase.in(Journal.of(view.history()), view.assessment().plan()).get(task))
        .map(
            chase ->
                last(chase, today)
                    + promise(chase, today).filter(text -> owed).map(". "::concat).orElse(""));
  }
}

package org.candour.web.cases;

import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseClosure;
import org.candour.engine.validation.Journal;
import org.candour.web.common.Urls;

/**
 * The notice that a case was opened by mistake or passed to another area.
 *
 * @param message empty if the case was not closed
 * @param details the answers given on closing it, as far as the user may read them
 * @param instead the reference of the case that it duplicates, if any
 * @param href the URL of that case; empty if the user cannot open it
 * @param withdraw the URL that reopens it; empty if the user may not
 */
public record ClosureNotice(
    String title,
    String message,
    List<String> details,
    String instead,
    String href,
    String withdraw) {

  static ClosureNotice of(CaseView view, String base) {
    return view.assessment()
        .closure()
        .map(
            closure ->
                new ClosureNotice(
                    Sentence.capitalise(closure.cause()),
                    message(view, closure),
                    details(view, closure),
                    closure.instead().orElse(""),
                    "",
                    withdraw(view, base, closure)))
        .orElseGet(() -> new ClosureNotice("", "", List.of(), "", "", ""));
  }

  ClosureNotice linkedTo(String url) {
    return new ClosureNotice(title, message, details, instead, url, withdraw);
  }

  private static String withdraw(CaseView view, String base, CaseClosure closure) {
    return view.canReopen()
        ? base
            + Urls.of("history", Long.toString(closure.sequence()), "correct")
            + "?field="
            + CorrectionEvent.Corrected.WITHDRAWN
        : "";
  }

  private static String message(CaseView view, CaseClosure closure) {
    if (closure.passedOn().isPresent()) {
      return "Another area agreed on "
          + LondonTime.format(closure.passedOn().get())
          + " to lead this case. Its history is kept, and any local actions continue.";
    }
    if (closure.takenOn()) {
      return "The business unit took on this referral on "
          + closure.when().displayText()
          + ". This record is closed and has no tasks. Contact the business unit to add anything.";
    }
    return (view.assessment().matter().isPresent() ? "This" : "This case")
        + " was opened by mistake. It was closed on "
        + closure.when().displayText()
        + ". Its history is kept, and it has no tasks.";
  }

  private static List<String> details(CaseView view, CaseClosure closure) {
    return Journal.of(view.history()).find(closure.sequence()).stream()
        .flatMap(
            known ->
                view.formatter().fields(known.entry()).stream()
                    .flatMap(
                        field ->
                            Stream.ofNullable(known.event().answers().get(field.id()))
                                .map(answer -> field.label() + ": " + answer.open().displayText())))
        .toList();
  }
}

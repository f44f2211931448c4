package org.candour.web.cases.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.CaseReferences;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.MatterType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.MatterAnswers;
import org.candour.engine.challenges.VisibleChallenge;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of a matter's own page.
 *
 * @param register the register that lists it
 * @param scores its scores, newest first
 * @param reportHref the report on a period that it produces; empty if it has none
 * @param scrutinyReportHref the scrutineer's submitted report; empty if the user has none to read
 */
public record MatterPage(
    Link register,
    List<Detail> details,
    List<String> factors,
    List<Score> scores,
    String reportHref,
    String scrutinyReportHref,
    boolean audit) {
  /** The page of a reader who sees the whole matter. */
  public record Full(MatterPage matter, CasePage overview, List<Link> actions) {}

  /** The page of an agency that is only asked to respond. */
  public record Limited(MatterPage matter, LimitedCasePage own) {}

  /**
   * One question with its latest answer.
   *
   * @param cases the cases that it lists; one that the reader cannot open has no URL
   */
  public record Detail(String label, String text, List<Link> cases) {}

  /** One scoring, with the answer to each factor. */
  public record Score(int value, String direction, String day, List<String> answers) {}

  public static MatterPage of(MatterView matter, CaseView view, Set<String> openableCases) {
    Caller caller = view.caller();
    MatterType type = matter.type().matter().orElseThrow();
    List<Field> factors =
        type.score().stream()
            .flatMap(
                id -> matter.type().questions().filter(field -> field.id().equals(id)).limit(1))
            .toList();
    List<Score> scores = new ArrayList<>();
    for (int index = matter.scores().size() - 1; index >= 0; index--) {
      MatterAnswers.Score score = matter.scores().get(index);
      scores.add(
          new Score(
              score.value(),
              matter.directionAt(index).map(MatterView.Direction::label).orElse("First score"),
              LondonTime.format(score.when().day()),
              AnswerLine.of(factors, score.answers()).stream().map(AnswerLine::answer).toList()));
    }
    return new MatterPage(
        Link.to(type.register(), Urls.inPartnership(caller, "business", matter.type().id())),
        matter.answers().stream()
            .filter(answer -> !type.score().contains(answer.field().id()))
            .filter(answer -> !isChallenge(answer, view))
            .map(answer -> detail(answer, caller, openableCases))
            .toList(),
        factors.stream().map(Field::label).toList(),
        scores,
        CaseHeader.periodReportUrl(caller, matter),
        CaseHeader.scrutinyReportUrl(view),
        type.audit().isPresent());
  }

  /** A challenge has its own card, which also gives the response. */
  private static boolean isChallenge(MatterView.Answer answer, CaseView view) {
    return answer.value().open() instanceof Value.Text
        && view.challenges().stream()
            .map(VisibleChallenge::challenge)
            .filter(challenge -> !challenge.isNote())
            .flatMap(
                challenge ->
                    Stream.ofNullable(challenge.entry().event().answers().get(answer.field().id())))
            .anyMatch(value -> value.open().equals(answer.value().open()));
  }

  private static Detail detail(MatterView.Answer answer, Caller caller, Set<String> openable) {
    boolean lists =
        answer.field().kind() == FieldKind.CASES && answer.value() instanceof Value.Text;
    return new Detail(
        answer.field().label(),
        answer.text(),
        (lists ? CaseReferences.in(answer.text()) : List.<String>of())
            .stream()
                .map(
                    reference ->
                        Link.to(
                            reference,
                            openable.contains(reference) ? CaseHeader.url(caller, reference) : ""))
                .toList());
  }

  public Full with(CasePage overview, CaseView view) {
    return new Full(
        this,
        overview,
        view.assessment().plan().actions().stream()
            .map(action -> LimitedCasePage.link(action, overview.head().base()))
            .toList());
  }
}

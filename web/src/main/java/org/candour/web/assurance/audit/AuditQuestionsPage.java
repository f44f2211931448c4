package org.candour.web.assurance.audit;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.common.command.AuditCommand;
import org.candour.domain.form.Option;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;

/**
 * The form on which the lead writes, reorders or copies an audit's questions.
 *
 * @param earlier the audits that can be copied from, as their titles and references
 */
public record AuditQuestionsPage(
    AuditUrls urls, String caption, List<Line> lines, List<Option> kinds, List<Option> earlier) {
  private static final Control<String> GRADES = Control.text("grades");
  private static final Control<String> COPY_FROM = Control.text("from");
  private static final String NEW = "new.";
  private static final int SPARE = 3;

  /** One question's fields. A fixed one is required by the policy, and can only be moved. */
  public record Line(String id, int number, Optional<AuditQuestion> stored, boolean fixed) {
    Control<String> text() {
      return Control.text("text-" + id);
    }

    Control<AuditQuestion.Kind> kind() {
      return Control.choice(
              "kind-" + id,
              List.of(AuditQuestion.Kind.values()),
              AuditQuestion.Kind::name,
              "Select the type of each question")
          .onlyIf(data -> text().find(data).isPresent());
    }

    Control<Integer> position() {
      return Control.text("position-" + id)
          .check(text -> text.matches("[0-9]{1,3}"), "Enter each position as a whole number")
          .map(Integer::valueOf);
    }
  }

  static AuditQuestionsPage of(AuditView view, List<Option> earlier) {
    return new AuditQuestionsPage(
        AuditUrls.of(view),
        view.caseView().title(),
        linesOf(view),
        Stream.of(AuditQuestion.Kind.values())
            .map(kind -> new Option(kind.name(), kind.label()))
            .toList(),
        earlier);
  }

  private static List<Line> linesOf(AuditView view) {
    List<Line> lines = new ArrayList<>();
    for (AuditQuestion question : view.audit().questions()) {
      boolean fixed =
          view.audit().rules().compulsory().stream()
              .anyMatch(standard -> standard.question().equals(question));
      lines.add(new Line(question.id(), lines.size() + 1, Optional.of(question), fixed));
    }
    for (int spare = 1; spare <= SPARE; spare++) {
      lines.add(new Line(NEW + spare, lines.size() + 1, Optional.empty(), false));
    }
    return lines;
  }

  static List<Control<?>> controls(AuditView view) {
    List<Control<?>> controls = new ArrayList<>(List.of(COPY_FROM, GRADES));
    for (Line line : linesOf(view)) {
      controls.add(line.position());
      controls.add(line.kind());
    }
    return controls;
  }

  /** Fills the form with the stored questions and grades. */
  static FormData withStored(AuditView view, FormData sent) {
    FormData data = sent.with(GRADES.name(), String.join("\n", view.audit().grades()));
    for (Line line : linesOf(view)) {
      Optional<AuditQuestion> stored = line.stored();
      data =
          data.with(line.text().name(), stored.map(AuditQuestion::text).orElse(""))
              .with(
                  line.kind().name(),
                  stored.map(AuditQuestion::kind).orElse(AuditQuestion.Kind.OPEN).name())
              .with(
                  line.position().name(),
                  stored.isPresent() ? Integer.toString(line.number()) : "");
    }
    return data;
  }

  /**
   * A question without wording is removed. One that is given another's position goes to that place.
   */
  static AuditCommand command(AuditView view, FormData data) {
    if (data.is("do", "copy")) {
      return new AuditCommand.CopyAuditQuestions(COPY_FROM.find(data).orElse(""));
    }
    Function<Line, Integer> position = line -> line.position().find(data).orElse(Integer.MAX_VALUE);
    Comparator<Line> order =
        Comparator.comparing(position)
            .thenComparing(line -> Integer.compare(position.apply(line), line.number()));
    List<AuditCommand.Asked> questions =
        linesOf(view).stream()
            .filter(line -> line.text().find(data).isPresent())
            .sorted(order)
            .map(
                line ->
                    new AuditCommand.Asked(
                        line.stored().map(AuditQuestion::id),
                        line.text().get(data),
                        line.kind().get(data)))
            .toList();
    return new AuditCommand.SetAuditQuestions(
        questions, GRADES.find(data).orElse("").lines().toList());
  }
}

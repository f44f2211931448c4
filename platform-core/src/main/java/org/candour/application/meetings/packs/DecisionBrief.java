package org.candour.application.meetings.packs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.document.write.pdf.TableLayout;
import org.candour.domain.criteria.Answer;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.QuorumNotSet;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;

/** Says what a pack's readers are asked to decide, and what to consider, in the policy's words. */
record DecisionBrief(CaseView view, List<Step> decisions) {

  /** Returns the outcomes and the quorum, or empty if there is nothing to decide. */
  Optional<Passage> panel() {
    List<Row> rows = new ArrayList<>();
    for (Step step : decisions) {
      if (step instanceof Step.Obligation) {
        continue;
      }
      rows.add(
          Row.named(
              step.name(),
              new Passage.RunIn(question(step.owner()), ""),
              new Passage.Points(outcomes(step))));
    }
    decisions.stream()
        .flatMap(step -> quorum(step).stream())
        .distinct()
        .forEach(quorum -> rows.add(Row.named("Quorum", new Passage.Words(quorum))));
    return rows.isEmpty() ? Optional.empty() : Optional.of(Passage.Panel.of(rows));
  }

  /** Returns each decision's guidance, and its questions that have fixed answers. */
  List<Passage> points() {
    List<Passage> passages = new ArrayList<>();
    for (Step step : decisions) {
      List<TableLayout.Row> rows =
          step.questions().stream().filter(this::isPoint).map(DecisionBrief::point).toList();
      String guidance = String.join(" ", step.labels().guidance());
      if (!rows.isEmpty() || !guidance.isEmpty()) {
        passages.add(
            new Passage.Heading(
                "Points to consider" + (decisions.size() > 1 ? ": " + step.name() : "")));
      }
      if (!guidance.isEmpty()) {
        passages.add(new Passage.Note(guidance));
      }
      if (!rows.isEmpty()) {
        passages.add(
            Passage.Table.of(
                "Points to consider",
                List.of(
                    TableLayout.Column.left("Point", 84),
                    TableLayout.Column.right("To be answered", 16)),
                rows));
      }
    }
    return passages;
  }

  /** A group may have a plural name, such as "Safeguarding Partners". */
  private static String question(Owner owner) {
    String who =
        owner instanceof Owner.OfBody
            ? "The " + owner.name().replaceFirst("^[Tt]he ", "")
            : Sentence.capitalise(owner.name());
    boolean plural = who.replaceFirst(" (of|for|on) .*", "").matches(".*[^s]s");
    return who + (plural ? " are" : " is") + " asked to choose one:";
  }

  private static List<String> outcomes(Step step) {
    List<DecisionOption> options =
        step instanceof Step.Decision decision
            ? decision.options()
            : step instanceof Step.Endorsement endorsement ? endorsement.options() : List.of();
    return options.stream().map(DecisionOption::label).toList();
  }

  private Optional<String> quorum(Step step) {
    if (!(step.owner() instanceof Owner.OfBody body)) {
      return Optional.empty();
    }
    Optional<String> business =
        step instanceof Step.Decision decision
            ? decision.businessIn(view.assessment().facts())
            : Optional.empty();
    return Optional.ofNullable(view.framework().bodies().get(body.body()))
        .map(rules -> rules.on(business))
        .filter(rules -> !(rules.quorum() instanceof QuorumNotSet))
        .map(
            rules ->
                rules
                    .quorumRule()
                    .map(Rule::text)
                    .filter(says -> !says.isBlank())
                    .orElse(rules.quorum().displayText()))
        .map(Sentence::withFullStop);
  }

  private boolean isPoint(PathwayQuestion question) {
    FieldKind kind = question.field().kind();
    return (kind == FieldKind.YES_NO || kind == FieldKind.CHOICE)
        && (question.isAsked() || question.isAnsweredInReport())
        && question
            .onlyWhen()
            .filter(when -> when.evaluate(view.assessment().facts()).answer() == Answer.NO)
            .isEmpty();
  }

  private static TableLayout.Row point(PathwayQuestion question) {
    String answer = question.field().kind() == FieldKind.YES_NO ? "Yes or no" : "Choose one";
    return TableLayout.Row.of(
        TableLayout.Cell.of(question.field().label()), TableLayout.Cell.of("").withNote(answer));
  }
}

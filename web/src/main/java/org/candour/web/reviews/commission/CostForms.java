package org.candour.web.reviews.commission;

import static org.candour.web.common.form.CommandOptionFields.OVERRIDE_REASON;
import static org.candour.web.common.form.QuestionControls.question;
import static org.candour.web.reviews.commission.CommissionControls.amount;
import static org.candour.web.reviews.commission.CommissionControls.atAnswers;
import static org.candour.web.reviews.commission.CommissionControls.optional;
import static org.candour.web.reviews.commission.CommissionControls.required;
import static org.candour.web.reviews.commission.CommissionControls.requiredIf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.CommissionCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.engine.commission.Costs;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormFrame;

/** The forms that set a review's budget and record its costs. */
record CostForms(ReviewerSelection selection) {
  private static final Control<Long> BUDGET = amount("Budget");
  private static final Control<String> AGREED_BY =
      optional(question(CommissionEvent.DESCRIPTION, "Who agreed it, and when?", FieldKind.TEXT))
          .map(Value::displayText);

  private static final String NO_COMMITMENT = "none";
  private static final List<Option> KINDS =
      List.of(
          new Option(CostKind.COMMITMENT.name(), "A commitment: work that has been ordered"),
          new Option(CostKind.INVOICE.name(), "An invoice"),
          new Option(
              CostKind.CREDIT.name(),
              "A credit: a refund, another area’s contribution, or part of a commitment that will not be used"));
  private static final Control<CostKind> KIND =
      required(question("kind", "What are you recording?", KINDS))
          .map(value -> CostKind.valueOf(value.displayText()));
  private static final Control<Long> AMOUNT = amount("Amount");
  private static final Control<String> PURPOSE =
      required(question(CommissionEvent.DESCRIPTION, "What is it for?", FieldKind.TEXT))
          .map(Value::displayText);

  public record CostView(FormFrame frame, List<Option> kinds, List<Option> commitments) {}

  FormFlow budgetFlow() {
    return FormFlow.of("commission/budget.vm", selection.layout(), form -> selection.frame())
        .controls(BUDGET, AGREED_BY, OVERRIDE_REASON)
        .refusals(atAnswers(BUDGET, AGREED_BY));
  }

  CommissionCommand budgetCommand(FormData data) {
    return new CommissionCommand.RecordCost(
        selection.review().id(),
        CostKind.BUDGET,
        BUDGET.get(data),
        Optional.empty(),
        AGREED_BY.find(data));
  }

  FormFlow costFlow(FormData data) {
    CostView view = new CostView(selection.frame(), KINDS, commitments());
    List<Control<?>> controls = new ArrayList<>(List.of(KIND, AMOUNT, PURPOSE));
    if (!view.commitments().isEmpty()) {
      controls.add(commitment(data));
    }
    return FormFlow.of("commission/cost.vm", selection.layout(), form -> view)
        .controls(controls)
        .controls(OVERRIDE_REASON)
        .refusals(atAnswers(controls, List.of()));
  }

  CommissionCommand costCommand(FormData data) {
    return new CommissionCommand.RecordCost(
        selection.review().id(),
        KIND.get(data),
        AMOUNT.get(data),
        commitment(data).find(data).filter(id -> !id.equals(NO_COMMITMENT)).map(Long::parseLong),
        PURPOSE.find(data));
  }

  private Control<String> commitment(FormData data) {
    boolean mustSay =
        data.is(KIND.name(), CostKind.INVOICE.name())
            || data.is(KIND.name(), CostKind.CREDIT.name());
    Field field =
        question("commitment", "Which commitment is the invoice or credit for?", commitments());
    return requiredIf(mustSay, field).map(Value::displayText);
  }

  /** Returns the commitments that are not fully invoiced. */
  private List<Option> commitments() {
    Costs costs = selection.review().commission().costs();
    List<Option> options = new ArrayList<>();
    for (Costs.Line line : costs.of(CostKind.COMMITMENT).toList()) {
      long remainder = costs.remainderOf(line);
      if (remainder > 0) {
        String pounds = new Value.Money(remainder).displayText();
        options.add(
            new Option(
                Long.toString(line.sequence()),
                line.description() + " (" + pounds + " not yet invoiced)"));
      }
    }
    if (!options.isEmpty()) {
      options.add(
          new Option(NO_COMMITMENT, "None: it is an extra cost, a refund or a contribution"));
    }
    return options;
  }
}

package org.candour.web.reviews.commission;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.CommissionEvent.CostKind;
import org.candour.engine.commission.Costs;
import org.candour.web.common.form.FormAnswers;

/** The inputs of each form of the reviewer tab, other than the policy's questions. */
record CommissionInputs(CommissionForm form) {
  static final String AMOUNT = "amount";
  static final String ANSWER = "answer";
  static final String KIND = "kind";
  static final String COMMITMENT = "commitment";
  static final String BY = "by";
  static final String NO_COMMITMENT = "none";

  record Input(Field field, boolean required) {}

  private static Input input(
      String id, String label, String hint, FieldKind kind, boolean required) {
    return new Input(
        new Field(
            id, label, Optional.of(hint).filter(text -> !text.isEmpty()), kind, List.of(), true),
        required);
  }

  private static Input choice(
      String id, String label, String hint, List<Option> options, boolean required) {
    return new Input(
        new Field(
            id,
            label,
            Optional.of(hint).filter(text -> !text.isEmpty()),
            FieldKind.CHOICE,
            options,
            false),
        required);
  }

  /** Returns the form's own inputs, which come before the policy's questions. */
  List<Input> all() {
    return switch (form.kind()) {
      case CANDIDATE -> candidateInputs();
      case APPOINT -> {
        boolean needed =
            !form.unmetCriteria().isEmpty()
                || form.review().commission().hasCheaperThan(form.candidate().orElseThrow());
        yield List.of(
            input(
                CommissionEvent.REASON,
                "Why was this candidate chosen?",
                (needed ? "They do not meet every criterion, or another quote is lower. " : "")
                    + "The reviewer will not see this.",
                FieldKind.NARRATIVE,
                needed));
      }
      case END ->
          List.of(
              input(
                  CommissionEvent.REASON,
                  "Why is the appointment ending?",
                  "No reviewer will see this.",
                  FieldKind.NARRATIVE,
                  true));
      case BUDGET ->
          List.of(
              input(AMOUNT, "Budget", "", FieldKind.MONEY, true),
              input(
                  CommissionEvent.DESCRIPTION,
                  "Who agreed it, and when?",
                  "",
                  FieldKind.TEXT,
                  false));
      case COST -> costInputs();
      case REQUEST ->
          List.of(
              input(
                  CommissionEvent.MESSAGE,
                  "What do you need from the reviewer?",
                  "",
                  FieldKind.NARRATIVE,
                  true),
              input(BY, "Reply by", "For example, 14 1 2027", FieldKind.DAY, false));
      case REPLY ->
          List.of(input(CommissionEvent.MESSAGE, "Your reply", "", FieldKind.NARRATIVE, true));
    };
  }

  private List<Input> candidateInputs() {
    List<Input> inputs = new ArrayList<>();
    inputs.add(input(CommissionEvent.NAME, "Name", "", FieldKind.TEXT, true));
    inputs.add(
        input(
            CommissionEvent.ADDRESS,
            "Email address",
            "We need this to invite them, unless they have been one of your reviewers before.",
            FieldKind.TEXT,
            false));
    inputs.add(input(AMOUNT, "Quote", "", FieldKind.MONEY, true));
    inputs.add(
        input(
            CommissionEvent.NOTES,
            "Experience and interests",
            "Include any link with the case or the agencies involved.",
            FieldKind.NARRATIVE,
            false));
    if (!form.review().step().answers().isEmpty()) {
      inputs.add(
          choice(
              ANSWER, "Which describes this candidate?", "", form.review().step().answers(), true));
    }
    return inputs;
  }

  private List<Input> costInputs() {
    List<Input> inputs = new ArrayList<>();
    inputs.add(
        choice(
            KIND,
            "What are you recording?",
            "",
            List.of(
                new Option(CostKind.COMMITMENT.name(), "A commitment: work that has been ordered"),
                new Option(CostKind.INVOICE.name(), "An invoice"),
                new Option(
                    CostKind.CREDIT.name(),
                    "A credit: a refund, or part of a commitment that will not be used")),
            true));
    inputs.add(input(AMOUNT, "Amount", "", FieldKind.MONEY, true));
    inputs.add(
        input(
            CommissionEvent.DESCRIPTION,
            "What is it for?",
            "Include any invoice or order number.",
            FieldKind.TEXT,
            true));
    Costs costs = form.review().commission().costs();
    List<Option> commitments = new ArrayList<>();
    costs
        .of(CostKind.COMMITMENT)
        .filter(line -> costs.remainderOf(line) > 0)
        .forEach(
            line ->
                commitments.add(
                    new Option(
                        Long.toString(line.sequence()),
                        line.description()
                            + " ("
                            + new Value.Money(costs.remainderOf(line)).displayText()
                            + " not yet invoiced)")));
    if (!commitments.isEmpty()) {
      commitments.add(new Option(NO_COMMITMENT, "None: it is an extra cost, or not an invoice"));
      inputs.add(
          choice(
              COMMITMENT,
              "Which commitment is the invoice for?",
              "This stops the same cost being counted twice.",
              commitments,
              form.data().is(FormAnswers.ANSWER + KIND, CostKind.INVOICE.name())));
    }
    return inputs;
  }
}

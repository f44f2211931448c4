package org.candour.web.cases.ending;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.rule.Reason;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Line;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;

/**
 * The submitted form that marks a case as opened by mistake and names any case that it duplicates.
 */
record SetAsideForm(CaseView view, Submitted said) {
  private static final String INSTEAD = "instead";
  private static final String REASON = "reason";
  private static final String WHY = "why";
  private static final int LONGEST = 200;

  SetAsidePage page(List<FieldError> wrong) {
    String back = CaseHead.address(view.caller(), view.reference());
    return new SetAsidePage(
        CaseHead.name(view),
        back + "/set-aside",
        back,
        said.text(INSTEAD),
        said.text(REASON),
        lines(),
        said.carried(),
        TermsFields.of(said, wrong.stream().anyMatch(FieldError::yields), view.tag(), wrong),
        ErrorSummary.of(wrong));
  }

  private List<Line> lines() {
    List<Line> lines = new ArrayList<>();
    lines.add(new Line("Case to close", CaseHead.name(view)));
    lines.add(new Line("Case that goes on", instead().orElse("None")));
    lines.add(new Line("How it came to be opened", said.text(REASON)));
    if (!said.text(WHY).isEmpty()) {
      lines.add(new Line("Reason for going against the rule", said.text(WHY)));
    }
    return lines;
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>();
    if (said.text(INSTEAD).length() > LONGEST) {
      wrong.add(FieldError.input(INSTEAD, "The reference must be 200 characters or fewer"));
    }
    if (said.text(REASON).isEmpty()) {
      wrong.add(FieldError.input(REASON, "Say how the case came to be opened by mistake"));
    }
    wrong.addAll(TermsFields.overlong(REASON, said));
    wrong.addAll(TermsFields.overlong(WHY, said));
    return wrong;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  static FieldError wrong(Reason reason) {
    String field = reason.field().orElse("");
    return FieldError.of(reason, field.equals(INSTEAD) || field.equals(REASON) ? field : "");
  }

  private Optional<String> instead() {
    return Optional.of(said.text(INSTEAD)).filter(reference -> !reference.isEmpty());
  }

  Command.SetAside command() {
    return new Command.SetAside(instead(), said.text(REASON));
  }
}

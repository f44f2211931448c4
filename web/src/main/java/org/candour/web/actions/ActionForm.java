package org.candour.web.actions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.journal.Happening.ActionReported.Progress;
import org.candour.time.When;
import org.candour.web.form.Dated;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;

/** The submitted form for one action. */
record ActionForm(String action, Submitted said) {
  static final String DO = "do";
  static final String PROGRESS = "progress";
  static final String TEXT = "text";
  static final String OWNER = "owner";
  static final String BY = "by";
  static final String REASON = "reason";

  boolean reports() {
    return said.is(DO, "report");
  }

  private Optional<Progress> progress() {
    return Arrays.stream(Progress.values()).filter(one -> said.is(PROGRESS, code(one))).findFirst();
  }

  static String code(Progress progress) {
    return progress.name().toLowerCase(Locale.ROOT);
  }

  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>(TermsFields.overlong(TEXT, said));
    wrong.addAll(TermsFields.overlong(REASON, said));
    if (reports() && progress().isEmpty()) {
      wrong.add(FieldError.input(PROGRESS, "Choose how far it has come"));
    }
    if (said.is(DO, "change")) {
      Dated day = Dated.read(BY, said);
      day.wrong().ifPresent(w -> wrong.add(FieldError.input(BY, "The last day " + w)));
      if (day.when().isEmpty() && day.wrong().isEmpty()) {
        wrong.add(FieldError.input(BY, "Enter the last day"));
      }
    }
    return wrong;
  }

  Command.ReportAction report() {
    return new Command.ReportAction(action, progress().orElseThrow(), said.text(TEXT));
  }

  /** Returns the business unit's command, or empty if the form names no supported operation. */
  Optional<Command.OnCase> command() {
    return switch (said.text(DO)) {
      case "accept" -> Optional.of(new Command.AnswerAction(action, true, Optional.empty()));
      case "reopen" ->
          Optional.of(new Command.AnswerAction(action, false, Optional.of(said.text(TEXT))));
      case "change" -> {
        ActionOwner owner = ActionOwner.read(said.text(OWNER));
        yield Dated.read(BY, said)
            .when()
            .map(When::day)
            .map(
                day ->
                    new Command.ChangeAction(
                        action, owner.agency(), owner.person(), day, said.text(REASON)));
      }
      default -> Optional.empty();
    };
  }
}

package org.candour.web.common;

import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;

/**
 * A controller whose responses are pages. A download extends {@link AbstractController} instead.
 */
public abstract class AbstractPageController extends AbstractController {
  /** Returns a form's action on the case. The command is built only once the form is valid. */
  protected Function<CommandOptions, Outcome<CaseView>> onCase(Supplier<CaseCommand> command) {
    return options -> caseService.execute(user(), reference, command.get(), options);
  }
}

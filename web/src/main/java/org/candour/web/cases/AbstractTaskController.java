package org.candour.web.cases;

import jakarta.inject.Inject;
import jakarta.ws.rs.core.Response;
import java.util.function.Supplier;
import org.candour.web.common.AbstractPageController;

/** A controller with a form that can finish one of the user's tasks in the case. */
public abstract class AbstractTaskController extends AbstractPageController {
  @Inject private NextTask nextTask;

  /** Handles a form, and leads on as {@link NextTask} describes. */
  protected Response thenNextTask(Supplier<Response> form) {
    return nextTask.after(user(), reference, form);
  }
}

package org.candour.web.cases;

import jakarta.inject.Inject;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.function.Supplier;
import org.candour.application.cases.CaseView;
import org.candour.application.work.home.CaseTaskList;
import org.candour.application.work.home.HomeService;
import org.candour.web.common.AbstractPageController;

/** A controller with a form that can finish one of the user's tasks in the case. */
public abstract class AbstractTaskController extends AbstractPageController {
  @Inject private HomeService home;
  private Optional<CaseTaskList> opened = Optional.empty();

  /** A submitted form also needs the user's tasks, which are read with the case. */
  @Override
  protected CaseView openCase() {
    if (!HttpMethod.POST.equals(request.getMethod())) {
      return super.openCase();
    }
    opened = home.inCase(user(), reference);
    return found(opened).view();
  }

  /** Handles a form, and leads on as {@link NextTask} describes. */
  protected Response thenNextTask(Supplier<Response> form) {
    return NextTask.after(user(), opened, () -> home.forRedirect(user(), reference), form);
  }
}

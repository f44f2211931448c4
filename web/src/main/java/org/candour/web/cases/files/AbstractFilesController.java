package org.candour.web.cases.files;

import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FilesView;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageCallerResolver;
import org.candour.web.common.PageResponses;
import org.jspecify.annotations.Nullable;

/** Base controller for the page that lists the files of a case or a meeting. */
@Controller
public abstract class AbstractFilesController {
  @Inject AttachmentService attachments;
  @Inject PageResponses pages;

  @PathParam("partnership")
  String partnership = "";

  Response filesPage(
      AttachmentTarget target,
      String to,
      String replaces,
      @Nullable String done,
      SecurityContext security) {
    FilesView view =
        attachments
            .list(PageCallerResolver.tenantUser(partnership, security), target)
            .orElseThrow(NotFoundException::new);
    if (view.inCase().filter(caseView -> !caseView.toDeclare().isEmpty()).isPresent()) {
      return PageResponses.redirectTo(FilesPageLayout.of(view).parentUrl() + "/declare");
    }
    FilesPageLayout layout = FilesPageLayout.of(view, target);
    return pages.show(
        layout.template(),
        layout.page().withBanner(FlashMessage.textFor(done)),
        FilesPage.of(view, layout, to).replacing(replaces));
  }
}

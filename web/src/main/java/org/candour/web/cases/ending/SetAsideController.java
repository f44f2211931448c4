package org.candour.web.cases.ending;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ReviewCommand;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Closes a case that was opened by mistake. Asks for the reason and any case that it duplicates,
 * then shows a preview.
 */
@Path("p/{partnership}/cases/{reference}/set-aside")
@Controller
@RequestScoped
public class SetAsideController extends AbstractController {
  private static final Control<String> INSTEAD = Control.text("instead", "The reference", 200);
  private static final Control<String> REASON =
      Control.narrative("reason", "The reason")
          .required("Enter why the case was opened by mistake");

  @Inject CaseService caseService;

  public record View(String caseTitle, String action, String back) {}

  @GET
  public Response form() {
    return flow(openCase()).show();
  }

  @POST
  @HasPreview
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    CaseView view = openCase();
    return flow(view)
        .reloading(() -> flow(openCase()))
        .submit(
            data,
            options -> caseService.execute(user(), reference, command(data), options),
            CaseHeader.url(view.caller(), view.reference()),
            FlashMessage.RECORDED);
  }

  static ReviewCommand.SetAside command(FormData data) {
    return new ReviewCommand.SetAside(INSTEAD.find(data), REASON.get(data));
  }

  static FormFlow flow(CaseView view) {
    require(view.canSetAside());
    return FormFlow.of(form -> page("cases/ending/form.vm", view))
        .controls(INSTEAD, REASON, CommandOptionFields.OVERRIDE_REASON)
        .requiredVersion(view.tag())
        .preview(data -> page("cases/ending/check.vm", view));
  }

  private static FormPage page(String template, CaseView view) {
    String back = CaseHeader.url(view.caller(), view.reference());
    return new FormPage(
        template,
        CaseHeader.subpage(view, "Close a case that was opened by mistake"),
        new View(CaseHeader.name(view), back + "/set-aside", back));
  }
}

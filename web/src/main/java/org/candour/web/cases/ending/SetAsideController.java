package org.candour.web.cases.ending;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.List;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ReviewCommand;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.steps.OutstandingReturnsWarning;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.HasPreview;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Closes a case that was opened by mistake or passed to another area, after a preview. */
@Path("p/{partnership}/cases/{reference}/set-aside")
@Controller
@RequestScoped
public class SetAsideController extends AbstractController {
  private static final String PASSED_ON = "passed-on";
  private static final Control<String> CAUSE =
      Control.choice("cause", List.of("mistake", PASSED_ON), "Select why you are closing the case")
          .onlyIf(data -> !data.text("cause").isEmpty());
  private static final Control<String> AREA =
      Control.text("area", "The name of the area", 200)
          .required("Enter the name of the other area")
          .onlyIf(SetAsideController::isPassedOn);
  private static final Control<String> THEIR_REFERENCE =
      Control.text("their-reference", "Their reference", 200)
          .onlyIf(SetAsideController::isPassedOn);
  private static final Control<LocalDate> AGREED =
      Control.date("agreed", "The date of agreement")
          .required("Enter the date of agreement")
          .onlyIf(SetAsideController::isPassedOn);
  private static final Control<String> INSTEAD =
      Control.text("instead", "The reference", 200).onlyIf(data -> !isPassedOn(data));
  private static final Control<String> REASON =
      Control.narrative("reason", "The reason")
          .required("Enter why the case was opened by mistake")
          .onlyIf(data -> !isPassedOn(data));

  @Inject CaseService caseService;

  public record View(
      String caseTitle,
      String action,
      String back,
      boolean canPassOn,
      String agreed,
      List<String> notAnswered) {}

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

  /** A form from an earlier release gives no cause, and means a mistake. */
  private static boolean isPassedOn(FormData data) {
    return CAUSE.find(data).filter(PASSED_ON::equals).isPresent();
  }

  static ReviewCommand command(FormData data) {
    if (isPassedOn(data)) {
      return new ReviewCommand.PassOn(AREA.get(data), THEIR_REFERENCE.find(data), AGREED.get(data));
    }
    return new ReviewCommand.SetAside(INSTEAD.find(data), REASON.get(data));
  }

  static FormFlow flow(CaseView view) {
    require(view.canSetAside());
    return FormFlow.of(form -> page("cases/ending/form.vm", view, ""))
        .controls(
            CAUSE,
            INSTEAD,
            REASON,
            AREA,
            THEIR_REFERENCE,
            AGREED,
            CommandOptionFields.OVERRIDE_REASON)
        .requiredVersion(view.tag())
        .preview(
            data ->
                page(
                    "cases/ending/check.vm",
                    view,
                    AGREED.find(data).map(LondonTime::format).orElse("")));
  }

  private static FormPage page(String template, CaseView view, String agreed) {
    String back = CaseHeader.url(view.caller(), view.reference());
    return new FormPage(
        template,
        CaseHeader.subpage(view, "Close this case"),
        new View(
            CaseHeader.name(view),
            back + "/set-aside",
            back,
            view.assessment().matter().isEmpty(),
            agreed,
            OutstandingReturnsWarning.of(view)));
  }
}

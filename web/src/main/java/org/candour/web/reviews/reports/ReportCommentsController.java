package org.candour.web.reviews.reports;

import static org.candour.web.common.form.QuestionControls.numberOrZero;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.reviews.reports.ReportCommentsView;
import org.candour.application.reviews.reports.ReportService;
import org.candour.domain.journal.CommentEvent;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.ReviewUrls;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.reviews.comments.CommentForms;

/** The page on which a copy of a review's report is sent for comment, read and commented on. */
@Path("p/{partnership}/cases/{reference}/reviews/{review}/report/comments")
public class ReportCommentsController extends AbstractTaskController {
  private static final Control<LocalDate> CLOSES =
      Control.date("closes", "The last day for comments")
          .required("Enter the last day for comments");
  private static final Control<String> MESSAGE = Control.text("message");

  @Inject ReportService reportService;

  @GET
  public Response page(@QueryParam("version") @DefaultValue("") String version) {
    Optional<ReportCommentsView> found = find(version);
    if (found.isPresent()) {
      return flow(found.get()).show();
    }
    CaseView view = openCase();
    require(!view.toDeclare().isEmpty());
    return DeclarationLinks.redirect(view, url(view));
  }

  /** Sends the report, answers or comments, according to the {@code do} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData data) {
    FormFlow flow = flow(found(find(data.text("version")).or(() -> find(""))));
    var forms = new CommentForms<>(review, CommentEvent.REPORT, this::execute, this::redirect);
    return switch (data.text("do")) {
      case "circulate" ->
          flow.controls(CLOSES)
              .refusalAt(CommentEvent.DraftCirculated.MESSAGE, MESSAGE.name())
              .submit(
                  data,
                  options ->
                      execute(
                          ReportService.circulation(
                              review, CLOSES.get(data), MESSAGE.find(data).orElse("")),
                          options),
                  after -> redirect(after, FlashMessage.DRAFT_CIRCULATED));
      // Someone who has made one comment may have more.
      case "answer", "nothing" -> thenNextTask(() -> forms.submit(flow, data));
      default -> forms.submit(flow, data);
    };
  }

  private Optional<ReportCommentsView> find(String version) {
    return reportService.comments(
        user(),
        reference,
        review,
        version.isEmpty() ? Optional.empty() : Optional.of(numberOrZero(version)));
  }

  private Outcome<ReportCommentsView> execute(CommentCommand command, CommandOptions options) {
    return reportService.comment(user(), reference, command, options);
  }

  private Response redirect(ReportCommentsView after, FlashMessage message) {
    return PageResponses.redirectTo(url(after.report().caseView()), message);
  }

  private String url(CaseView view) {
    return ReviewUrls.document(CaseHeader.url(view), review, CommentEvent.REPORT);
  }

  static FormFlow flow(ReportCommentsView view) {
    ReportCommentsPage page = ReportCommentsPage.of(view);
    return FormFlow.of(
        "reports/comments.vm",
        CaseHeader.subpage(view.report().caseView(), page.title()),
        form -> page);
  }
}

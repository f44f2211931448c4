package org.candour.web.assurance.scrutiny;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.application.assurance.scrutiny.JointAuditChoice;
import org.candour.application.assurance.scrutiny.JointAuditService;
import org.candour.application.assurance.scrutiny.JointDraw;
import org.candour.application.assurance.scrutiny.JointResult;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.PageResponses;
import org.candour.web.common.ScrutineerMenu;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.reporting.comparison.AbstractComparisonController;
import org.candour.web.reporting.comparison.AuditLinks;

/** Begins a joint audit from a figure on the comparison. Anyone but a scrutineer gets 404. */
@Path("scrutiny/joint")
public class JointChoiceController extends AbstractComparisonController {
  private static final String ID = "id";
  private static final Control<List<String>> PARTNERSHIPS = Control.checkboxes("partnership");

  @Inject JointAuditService audits;

  @QueryParam("figure")
  @DefaultValue("")
  String figure = "";

  @GET
  @RateLimited(RateLimit.COMPARISON)
  public Response choose() {
    JointAuditChoice choice = open();
    return flow(choice, Optional.empty())
        .show(
            FormData.empty()
                .with(ID, choice.id())
                .with(SampleForm.SIZE.name(), Integer.toString(choice.suggestedSize()))
                .with(
                    PARTNERSHIPS.name(),
                    choice.partnerships().stream()
                        .filter(JointAuditChoice.Candidate::canChoose)
                        .map(JointAuditChoice.Candidate::partnership)
                        .toList()));
  }

  @POST
  @RateLimited(RateLimit.COMPARISON)
  public Response draw(FormData data) {
    return flow(open(), Optional.empty())
        .submit(
            data,
            options -> audits.draw(account(), drawOf(data), options),
            result -> drawn(data, result));
  }

  private JointDraw drawOf(FormData data) {
    return new JointDraw(
        data.text(ID),
        choice(),
        AuditLinks.outcomeOf(figure),
        data.all(PARTNERSHIPS.name()).stream()
            .distinct()
            .collect(
                Collectors.toMap(
                    Function.identity(), id -> data.text(JointChoicePage.typeField(id)))),
        SampleForm.SIZE.get(data),
        data.is("blind", "yes"));
  }

  /** If only some samples were chosen, the form can be sent again for the others. */
  private Response drawn(FormData data, JointResult result) {
    if (result.isComplete()) {
      return PageResponses.redirectTo(
          JointAuditUrls.audit(result.audit().id()), FlashMessage.DRAWN);
    }
    FormFlow flow = flow(open(), Optional.of(result));
    return flow.reject(data, flow.place(result.reasons()));
  }

  private FormFlow flow(JointAuditChoice choice, Optional<JointResult> partial) {
    String action = AuditLinks.url(chosenQuery(), AuditLinks.outcomeOf(figure));
    JointChoicePage page = new JointChoicePage(choice, action, partial);
    return FormFlow.of(
            "scrutiny/joint-choice.vm",
            WorkspaceUrls.page(ScrutineerMenu.AUDITS, page.heading()),
            form -> page)
        .controls(PARTNERSHIPS, SampleForm.SIZE);
  }

  private JointAuditChoice open() {
    return found(audits.choice(account(), choice(), AuditLinks.outcomeOf(figure)));
  }
}

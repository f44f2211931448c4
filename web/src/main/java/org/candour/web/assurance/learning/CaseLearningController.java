package org.candour.web.assurance.learning;

import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.LearningService;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.CommandOptionFields;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.people.InvitationLinkPage;

/** The learning forms of a case or matter. They open from its Actions and learning tab. */
@Path("p/{partnership}/cases/{reference}/learning")
public class CaseLearningController extends AbstractTaskController {
  @Inject LearningService learningService;
  @Inject EmailAvailability email;

  /** The form to show or submit. */
  @QueryParam("form")
  @DefaultValue("")
  String name = "";

  @QueryParam("review")
  @DefaultValue("")
  String selectedReview = "";

  @QueryParam("item")
  @DefaultValue("")
  String item = "";

  /**
   * View model of the page that hands over survey links.
   *
   * @param links each link under its recipient's address
   */
  public record SurveyLinksPage(CaseHeader head, List<Link> links) {}

  @GET
  public Response show() {
    CaseLearning learning = open();
    return route(learning)
        .map(route -> route.flow().editing(route.initial()).show())
        .orElseGet(() -> PageResponses.redirectTo(tabUrl(learning) + "#learning"));
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response send(FormData fields) {
    CaseLearning learning = open();
    return thenNextTask(
        () ->
            route(learning)
                .map(
                    route ->
                        route
                            .flow()
                            .editing(route.initial())
                            .merge(fields, data -> submit(route, data)))
                .orElseGet(() -> FormFlow.unavailable(tabUrl(learning))));
  }

  private Response submit(LearningRoute route, FormData data) {
    FormFlow flow = route.flow().controls(CommandOptionFields.OVERRIDE_REASON);
    return flow.ifValid(
        data,
        () -> route.nextStage().apply(data).map(flow::show).orElseGet(() -> save(route, data)));
  }

  /** Survey links are shown only once, so they come with the response instead of a redirect. */
  private Response save(LearningRoute route, FormData data) {
    return route
        .flow()
        .submit(
            data,
            options ->
                learningService.execute(user(), reference, route.command().apply(data), options),
            after ->
                after.links().isEmpty()
                    ? PageResponses.redirectTo(
                        target(after).map(target -> target.urlAfter(data)).orElse(tabUrl(after)),
                        route.done())
                    : showLinks(after));
  }

  private CaseLearning open() {
    return found(learningService.view(user(), reference));
  }

  private Optional<LearningTarget> target(CaseLearning learning) {
    return learning
        .review(selectedReview)
        .filter(CaseLearning.OfReview::canRecord)
        .map(found -> new LearningTarget(learning, found, name, item));
  }

  private Optional<LearningRoute> route(CaseLearning learning) {
    return target(learning)
        .flatMap(
            target ->
                LearningRoute.find(target, learningService, email.isEnabled(target.caller())));
  }

  private static String tabUrl(CaseLearning learning) {
    return LearningUrls.tab(learning.caseView().caller(), learning.caseView().reference());
  }

  private Response showLinks(CaseLearning learning) {
    List<Link> links =
        learning.links().stream()
            .map(
                link ->
                    Link.to(link.address(), InvitationLinkPage.absoluteUrl(link.path(), request)))
            .toList();
    return PageResponses.show(
        "learning/survey-links.vm",
        CaseHeader.subpage(learning.caseView(), "Survey links"),
        new SurveyLinksPage(CaseHeader.of(learning.caseView(), "/actions"), links));
  }
}

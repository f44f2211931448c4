package org.candour.web.assurance.learning;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.candour.application.assurance.learning.SurveyService;
import org.candour.http.MaxBodySize;
import org.candour.http.RateLimit;
import org.candour.http.RateLimited;
import org.candour.web.common.PublicPage;
import org.candour.web.common.WithoutCsrfFilter;
import org.candour.web.common.form.FormData;
import org.candour.web.common.rendering.TemplateRenderer;
import org.candour.web.common.savedforms.FormBodyFilter;

/**
 * Serves a course survey to the holder of its link. It sets no cookie and needs no CSRF token,
 * because the secret in the link is its only authority.
 */
@Path("survey/{opened}/{secret}")
@RequestScoped
@PublicPage
@WithoutCsrfFilter
public class SurveyResource {
  @Inject SurveyService surveyService;
  @Inject TemplateRenderer templates;

  @PathParam("opened")
  String partnership = "";

  @PathParam("secret")
  String secret = "";

  @GET
  @RateLimited(RateLimit.SIGN_IN)
  public Response show() {
    return SurveyPage.render(surveyService.open(partnership, secret), FormData.empty(), templates);
  }

  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @RateLimited(RateLimit.SIGN_IN)
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response reply(FormData form) {
    return SurveyPage.render(
        surveyService.reply(partnership, secret, SurveyPage.answers(form)), form, templates);
  }
}

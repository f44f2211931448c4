package org.candour.web.common.filter;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.mvc.MvcContext;
import jakarta.mvc.engine.ViewEngine;
import jakarta.mvc.engine.ViewEngineContext;
import jakarta.mvc.engine.ViewEngineException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.apache.velocity.exception.VelocityException;
import org.candour.application.auth.SessionLimits;
import org.candour.web.common.CsrfField;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.SessionExpiryView;
import org.candour.web.common.TemplateRenderer;
import org.candour.web.common.savedforms.EditFormStamper;
import org.candour.web.common.savedforms.FormInputRestorer;
import org.candour.web.sandbox.note.SandboxBanner;

/**
 * Jakarta MVC view engine for Velocity templates. Also restores any saved form input for the page.
 */
@ApplicationScoped
@Priority(ViewEngine.PRIORITY_APPLICATION)
public class VelocityPageEngine implements ViewEngine {
  @Inject TemplateRenderer templates;
  @Inject MvcContext mvc;
  @Inject SessionLimits limits;
  @Inject PageClock clock;
  @Inject FormInputRestorer restorer;

  @Override
  public boolean supports(String view) {
    return view.endsWith(".vm");
  }

  @Override
  public void processView(ViewEngineContext context) throws ViewEngineException {
    Map<String, Object> model = new HashMap<>(context.getModels().asMap());
    HttpServletRequest request = context.getRequest(HttpServletRequest.class);
    model.put("csrf", new CsrfField(mvc.getCsrf().getName(), mvc.getCsrf().getToken()));
    model.put("session", SessionExpiryView.of(request, limits, clock.sessionInstant()));
    model.put("sandbox", SandboxBanner.of(request));
    try {

      boolean done = model.get("page") instanceof Page otherPage && !otherPage.banner().isEmpty();
      String page =
          restorer.refill(
              EditFormStamper.stamp(templates.render(context.getView(), model), done, request),
              request);
      page =
          restorer.addBackUrl(page, done, request, context.getResponse(HttpServletResponse.class));
      context.getOutputStream().write(page.getBytes(StandardCharsets.UTF_8));
    } catch (IOException | VelocityException e) {
      throw new ViewEngineException(context.getView(), e);
    }
  }
}

package org.candour.web.common.filter;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyWriter;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.candour.application.people.auth.SessionLimits;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.CsrfCookie;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
import org.candour.web.common.PageModel;
import org.candour.web.common.SessionExpiryView;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.StaleFormMerge;
import org.candour.web.common.rendering.TemplateRenderer;
import org.candour.web.common.savedforms.BaselineStamper;
import org.candour.web.common.savedforms.ConflictNotice;
import org.candour.web.common.savedforms.DraftFilter;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.candour.web.common.savedforms.FormDrafts;
import org.candour.web.common.savedforms.FormInputRestorer;
import org.candour.web.common.savedforms.SavedForms;
import org.candour.web.people.sandbox.note.SandboxBanner;

/** Renders a controller's Velocity template, with any saved form input for the page. */
@Provider
@Produces(MediaType.WILDCARD)
public class PageWriter implements MessageBodyWriter<PageModel> {
  @Inject TemplateRenderer templates;

  @Inject SessionLimits limits;
  @Inject PageClock clock;
  @Inject FormInputRestorer restorer;
  @Inject FormDrafts drafts;

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest request;

  @Override
  public boolean isWriteable(
      Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
    return type == PageModel.class;
  }

  @Override
  public void writeTo(
      PageModel view,
      Class<?> type,
      Type generic,
      Annotation[] annotations,
      MediaType media,
      MultivaluedMap<String, Object> headers,
      OutputStream to)
      throws IOException {
    Map<String, Object> model = new HashMap<>(view.variables());
    Consumer<String> setCookie = cookie -> headers.add(HttpHeaders.SET_COOKIE, cookie);
    model.put("csrf", CsrfCookie.ofThisService().field(request, setCookie));
    model.put("session", SessionExpiryView.of(request, limits, clock.sessionInstant()));
    model.put("currentDate", Optional.of(LondonTime.dayOf(clock.instant())));
    model.put("sandbox", SandboxBanner.of(request));
    FormBodyFilter.postedForm(request).ifPresent(form -> model.put("posted", form.all()));
    model.put("postedTo", SavedForms.urlOf(request));
    boolean done = DraftFilter.wasAccepted(request);
    String page = BaselineStamper.stamp(templates.render(view.template(), model));
    if (model.get(FormFlow.UNMERGED) instanceof StaleFormMerge merge) {
      page = ConflictNotice.addTo(page, request.getRequestURI(), merge, templates);
    }
    if (model.containsKey("form") && model.get("page") instanceof Page layout && !layout.closed()) {
      page =
          drafts.addTo(
              page, done, Optional.ofNullable((Instant) model.get(FormFlow.LAST_SAVED)), request);
    }
    page = restorer.refill(page, request);
    page = restorer.addBackUrl(page, done, request, setCookie);
    headers.putSingle(
        HttpHeaders.CONTENT_TYPE,
        MediaType.TEXT_HTML_TYPE.withCharset(StandardCharsets.UTF_8.name()));
    byte[] body = page.getBytes(StandardCharsets.UTF_8);
    headers.putSingle(HttpHeaders.CONTENT_LENGTH, body.length);
    to.write(body);
  }
}

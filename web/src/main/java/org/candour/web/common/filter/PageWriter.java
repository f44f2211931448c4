package org.candour.web.common.filter;

import jakarta.inject.Inject;
import jakarta.mvc.Models;
import jakarta.mvc.MvcContext;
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
import org.candour.application.people.auth.SessionLimits;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.CsrfField;
import org.candour.web.common.Page;
import org.candour.web.common.PageClock;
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
import org.eclipse.krazo.engine.Viewable;

/**
 * Renders a controller's Velocity template, with any saved form input for the page. It replaces
 * Krazo's writer, which scans every JAR twice for each page and then writes it a byte at a time.
 */
@Provider
@Produces(MediaType.WILDCARD)
public class PageWriter implements MessageBodyWriter<Viewable> {
  @Inject TemplateRenderer templates;
  @Inject MvcContext mvc;
  @Inject SessionLimits limits;
  @Inject PageClock clock;
  @Inject FormInputRestorer restorer;
  @Inject FormDrafts drafts;
  @Inject Models models;

  @Context
  @SuppressWarnings("NullAway.Init")
  HttpServletRequest request;

  @Override
  public boolean isWriteable(
      Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
    return type == Viewable.class;
  }

  @Override
  public void writeTo(
      Viewable view,
      Class<?> type,
      Type generic,
      Annotation[] annotations,
      MediaType media,
      MultivaluedMap<String, Object> headers,
      OutputStream to)
      throws IOException {
    Map<String, Object> model = new HashMap<>(models.asMap());
    model.put("csrf", new CsrfField(mvc.getCsrf().getName(), mvc.getCsrf().getToken()));
    model.put("session", SessionExpiryView.of(request, limits, clock.sessionInstant()));
    model.put("currentDate", Optional.of(LondonTime.dayOf(clock.instant())));
    model.put("sandbox", SandboxBanner.of(request));
    FormBodyFilter.postedForm(request).ifPresent(form -> model.put("posted", form.all()));
    model.put("postedTo", SavedForms.urlOf(request));
    boolean done = DraftFilter.wasAccepted(request);
    String page = BaselineStamper.stamp(templates.render(view.getView(), model));
    if (model.get(FormFlow.UNMERGED) instanceof StaleFormMerge merge) {
      page = ConflictNotice.addTo(page, request.getRequestURI(), merge, templates);
    }
    if (model.containsKey("form") && model.get("page") instanceof Page layout && !layout.closed()) {
      page =
          drafts.addTo(
              page, done, Optional.ofNullable((Instant) model.get(FormFlow.LAST_SAVED)), request);
    }
    page = restorer.refill(page, request);
    page =
        restorer.addBackUrl(
            page, done, request, cookie -> headers.add(HttpHeaders.SET_COOKIE, cookie));
    headers.putSingle(HttpHeaders.CONTENT_TYPE, media.withCharset(StandardCharsets.UTF_8.name()));
    to.write(page.getBytes(StandardCharsets.UTF_8));
  }
}

package org.candour.web.common.savedforms;

import jakarta.annotation.Priority;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.ClientErrorException;
import jakarta.ws.rs.NotSupportedException;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.http.BodySizeLimits;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a URL-encoded form and validates its size and encoding before any other filter runs. All
 * later readers, including the CSRF check, see the validated bytes.
 */
@Provider
@Priority(FormBodyFilter.BEFORE_AUTHENTICATION)
public class FormBodyFilter implements ContainerRequestFilter {
  static final int BEFORE_AUTHENTICATION = 500;

  /**
   * Body size limit in bytes for forms with several narratives. Three times the REST API's limit,
   * because percent-encoding writes each non-ASCII byte as three characters.
   */
  public static final int NARRATIVES = 768 * 1024;

  /** Request property holding the form body, for pages that show the input again. */
  public static final String SENT = "org.candour.web.sent";

  private static final int DEFAULT_MAX_BYTES = 64 * 1024;

  /** Bounds every list in a form. The longest is a tick for each row of a chronology. */
  private static final int MAX_FIELDS = 20_000;

  @Context @Nullable ResourceInfo resource;

  @Override
  public void filter(ContainerRequestContext request) throws IOException {
    MediaType type = request.getMediaType();
    if (!request.hasEntity()
        || type == null
        || !type.isCompatible(MediaType.APPLICATION_FORM_URLENCODED_TYPE)) {
      return; // no page reads such a body; the CSRF check rejects it
    }
    String charset = type.getParameters().getOrDefault(MediaType.CHARSET_PARAMETER, "utf-8");
    if (!charset.toLowerCase(Locale.ROOT).equals("utf-8")) {
      throw new NotSupportedException();
    }
    byte[] form =
        read(request.getEntityStream(), BodySizeLimits.limit(resource, DEFAULT_MAX_BYTES));
    if (!FormEncodingValidator.isValid(form)) {
      throw new BadRequestException();
    }
    request.setEntityStream(new ByteArrayInputStream(form));
    request.setProperty(SENT, form);
    requireFewEnoughFields(form);
  }

  static void requireFewEnoughFields(byte[] form) {
    if (IntStream.range(0, form.length).filter(at -> form[at] == '&').count() >= MAX_FIELDS) {
      throw new ClientErrorException(Response.Status.REQUEST_ENTITY_TOO_LARGE);
    }
  }

  /** Returns the values of this request's form that look like free text. */
  public static List<String> freeTexts(HttpServletRequest request) {
    return postedForm(request)
        .map(sent -> FormInputRestorer.freeTexts(sent.fields()))
        .orElse(List.of());
  }

  /** Returns this request's form, or empty if there is none or it is malformed. */
  public static Optional<RawPostedForm> postedForm(HttpServletRequest request) {
    if (!(request.getAttribute(SENT) instanceof byte[] form)) {
      return Optional.empty();
    }
    try {
      return RawPostedForm.read(new ByteArrayInputStream(form), form.length);
    } catch (IOException notFromMemory) {
      throw new UncheckedIOException(notFromMemory);
    }
  }

  /** Returns the size of this request's form in bytes, or 0 if there is none. */
  static int length(HttpServletRequest request) {
    return request.getAttribute(SENT) instanceof byte[] form ? form.length : 0;
  }

  private static byte[] read(InputStream body, int limit) throws IOException {
    byte[] form = body.readNBytes(limit + 1);
    if (form.length > limit) {
      BodySizeLimits.drain(body);
      throw new ClientErrorException(Response.Status.REQUEST_ENTITY_TOO_LARGE);
    }
    return form;
  }
}

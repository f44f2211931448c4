package org.candour.api.common.filter;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Compresses responses with gzip. Leaves the ETag unchanged, because clients send it back as {@code
 * If-Match}.
 */
@Provider
@Compressed
public class GzipResponseFilter implements ContainerResponseFilter, WriterInterceptor {
  private static final String GZIP = "gzip";

  /** Matches {@code gzip} in {@code Accept-Encoding} unless its quality value is 0. */
  private static final Pattern ACCEPTS_GZIP =
      Pattern.compile("(?i)gzip(\\s*;\\s*q=(1|0\\.0*[1-9])[.0-9]*)?");

  /**
   * Skips error responses: they echo input, and their headers must be identical on all endpoints so
   * as not to reveal what exists.
   */
  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (response.getStatus() >= Response.Status.BAD_REQUEST.getStatusCode()) {
      return;
    }
    response.getHeaders().add(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
    if (response.hasEntity() && acceptsGzip(request.getHeaderString(HttpHeaders.ACCEPT_ENCODING))) {
      response.getHeaders().putSingle(HttpHeaders.CONTENT_ENCODING, GZIP);
    }
  }

  static boolean acceptsGzip(@Nullable String accepted) {
    return accepted != null
        && Arrays.stream(accepted.split(","))
            .map(String::strip)
            .anyMatch(ACCEPTS_GZIP.asMatchPredicate());
  }

  /**
   * Buffers the output, so that a failure during serialisation can still produce an error response.
   */
  @Override
  public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
    if (!GZIP.equals(context.getHeaders().getFirst(HttpHeaders.CONTENT_ENCODING))) {
      context.proceed();
      return;
    }
    OutputStream to = context.getOutputStream();
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(compressed)) {
      context.setOutputStream(gzip);
      context.proceed();
    } finally {
      context.setOutputStream(to);
    }
    compressed.writeTo(to);
  }
}

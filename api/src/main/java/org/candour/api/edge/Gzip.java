package org.candour.api.edge;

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
public class Gzip implements ContainerResponseFilter, WriterInterceptor {
  private static final String GZIP = "gzip";

  /** Matches {@code gzip} in {@code Accept-Encoding} unless its quality value is 0. */
  private static final Pattern TAKEN =
      Pattern.compile("(?i)gzip(\\s*;\\s*q=(1|0\\.0*[1-9])[.0-9]*)?");

  /**
   * Skips error responses: they echo input, and their headers must be identical on all endpoints so
   * as not to reveal what exists.
   */
  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext answer) {
    if (answer.getStatus() >= Response.Status.BAD_REQUEST.getStatusCode()) {
      return;
    }
    answer.getHeaders().add(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
    if (answer.hasEntity() && taken(request.getHeaderString(HttpHeaders.ACCEPT_ENCODING))) {
      answer.getHeaders().putSingle(HttpHeaders.CONTENT_ENCODING, GZIP);
    }
  }

  static boolean taken(@Nullable String accepted) {
    return accepted != null
        && Arrays.stream(accepted.split(",")).map(String::strip).anyMatch(TAKEN.asMatchPredicate());
  }

  /**
   * Buffers the output, so that a failure during serialisation can still produce an error response.
   */
  @Override
  public void aroundWriteTo(WriterInterceptorContext answer) throws IOException {
    if (!GZIP.equals(answer.getHeaders().getFirst(HttpHeaders.CONTENT_ENCODING))) {
      answer.proceed();
      return;
    }
    OutputStream to = answer.getOutputStream();
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(compressed)) {
      answer.setOutputStream(gzip);
      answer.proceed();
    } finally {
      answer.setOutputStream(to);
    }
    compressed.writeTo(to);
  }
}

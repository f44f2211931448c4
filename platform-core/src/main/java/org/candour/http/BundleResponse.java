package org.candour.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import org.candour.application.subjectaccess.Bundle;

/** Sends a subject access bundle as a download that no cache keeps. */
public final class BundleResponse {
  private BundleResponse() {}

  /** The zip file, built while it is sent. */
  public static Response of(Bundle bundle) {
    return Response.ok((StreamingOutput) bundle::writeTo, Bundle.TYPE)
        .header(
            HttpHeaders.CONTENT_DISPOSITION, FileDownloadResponse.disposition(bundle.fileName()))
        .header("X-Content-Type-Options", "nosniff")
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }
}

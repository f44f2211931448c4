package org.candour.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import org.candour.application.packs.PackService.OpenedPack;

/** Builds the HTTP response for a pack: an uncached download of a PDF. */
public final class PackDownloadResponse {
  private PackDownloadResponse() {}

  /** Streams the file. */
  public static Response of(OpenedPack pack) {
    return Response.ok((StreamingOutput) pack.content()::writeTo, "application/pdf")
        .header(
            HttpHeaders.CONTENT_DISPOSITION,
            FileDownloadResponse.disposition(
                pack.view().cover().title().replaceAll("[/\\\\: ]+", " ").strip() + ".pdf"))
        .header("X-Content-Type-Options", "nosniff")
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }
}

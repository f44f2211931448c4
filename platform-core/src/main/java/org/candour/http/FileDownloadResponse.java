package org.candour.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.candour.application.files.OpenedFile;

/**
 * Builds the HTTP response for an attached file. It is always a download, never rendered as a page
 * of this service, and content sniffing is disabled.
 */
public final class FileDownloadResponse {
  private FileDownloadResponse() {}

  /** Streams the file. */
  public static Response of(OpenedFile file) {
    return Response.ok((StreamingOutput) file::writeTo, file.view().file().type())
        .header(HttpHeaders.CONTENT_DISPOSITION, disposition(file.view().name()))
        .header(HttpHeaders.CONTENT_LENGTH, file.view().file().length())
        .header("X-Content-Type-Options", "nosniff")
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }

  /**
   * Builds the header value with an ASCII file name for old clients and the full UTF-8 name for the
   * rest (RFC 6266).
   */
  static String disposition(String name) {
    String ascii = name.replaceAll("[^A-Za-z0-9._ -]", "_");
    String encoded =
        URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20").replace("*", "%2A");
    return "attachment; filename=\"" + ascii + "\"; filename*=UTF-8''" + encoded;
  }
}

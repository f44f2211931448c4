package org.candour.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import org.candour.document.xlsx.SpreadsheetDownload;

/** Builds the HTTP response for a list: an uncached download of an Excel workbook. */
public final class WorkbookDownload {
  private WorkbookDownload() {}

  /** Streams the workbook as it is generated. */
  public static Response of(SpreadsheetDownload list) {
    return Response.ok((StreamingOutput) list::writeTo, SpreadsheetDownload.TYPE)
        .header(
            HttpHeaders.CONTENT_DISPOSITION,
            FileDownloadResponse.disposition(list.name() + ".xlsx"))
        .header("X-Content-Type-Options", "nosniff")
        .header(HttpHeaders.CACHE_CONTROL, "no-store")
        .build();
  }
}

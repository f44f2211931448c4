package org.candour.api.files;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.BadInput;
import org.candour.api.problem.Stopped;
import org.candour.casework.command.Who;
import org.candour.casework.files.Attachments;
import org.candour.casework.files.FileView;
import org.candour.casework.files.SentFile;
import org.candour.casework.files.Where;
import org.candour.edge.FileAnswer;
import org.candour.edge.LongBody;
import org.jspecify.annotations.Nullable;

/** Request handling shared by the case and meeting file endpoints. */
@ApplicationScoped
public class FilesDesk {
  /**
   * A body size ceiling above any configured file size limit, so that the rejection can state the
   * configured limit instead.
   */
  public static final int MOST = 1024 * 1024 * 1024;

  @Inject Attachments attachments;

  public FilesBody list(Who who, Where where) {
    return attachments
        .list(who, where)
        .map(view -> new FilesBody(view.files().stream().map(FileBody::of).toList()))
        .orElseThrow(Stopped::notFound);
  }

  public static SentFile sent(
      @Nullable String name, InputStream content, @Nullable String replaces, HttpHeaders headers) {
    if (name == null || name.isBlank()) {
      throw BadInput.of("name", "Say what the file is called, such as “?name=Report.pdf”.");
    }
    if (replaces != null && !replaces.matches("[1-9][0-9]{0,8}")) {
      throw BadInput.of("replaces", "“replaces” takes the “place” of the file to be replaced.");
    }
    return new SentFile(
        name,
        content,
        Optional.ofNullable(replaces).map(Long::valueOf),
        LongBody.told(headers.getHeaderString(HttpHeaders.CONTENT_LENGTH)));
  }

  public Response attach(Who who, Where where, SentFile sent, HttpHeaders headers, UriInfo here)
      throws IOException {
    return Settled.made(
        attachments.attach(who, where, sent, new TermsOf(headers).now()),
        here,
        FileView::id,
        FileBody::of);
  }

  public Response open(Who who, Where where, String file) {
    return attachments.open(who, where, file).map(FileAnswer::of).orElseThrow(Stopped::notFound);
  }
}

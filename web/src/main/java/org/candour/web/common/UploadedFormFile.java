package org.candour.web.common;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.candour.proof.ByteString;

/**
 * A file uploaded with a form.
 *
 * @param name the file name given by the browser
 * @param tooLarge whether it exceeded the endpoint's limit, in which case the content is empty
 */
public record UploadedFormFile(String name, ByteString content, boolean tooLarge) {
  public static final String OF_REQUEST = "org.candour.web.file";

  /** Returns the request's file, or empty if the user selected none. */
  public static Optional<UploadedFormFile> of(HttpServletRequest request) {
    return request.getAttribute(OF_REQUEST) instanceof UploadedFormFile file
        ? Optional.of(file).filter(uploadedFormFile -> !uploadedFormFile.name().isEmpty())
        : Optional.empty();
  }
}

package org.candour.web.common;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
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

  /** The files that the user selected, by the name of their field. */
  public record Selected(Map<String, UploadedFormFile> byField) {}

  /** Returns the file of a form that takes one, or empty if the user selected none. */
  public static Optional<UploadedFormFile> of(HttpServletRequest request) {
    return byField(request).values().stream().findFirst();
  }

  public static Map<String, UploadedFormFile> byField(HttpServletRequest request) {
    return request.getAttribute(OF_REQUEST) instanceof Selected files ? files.byField() : Map.of();
  }
}

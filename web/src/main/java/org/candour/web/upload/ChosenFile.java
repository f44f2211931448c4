package org.candour.web.upload;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.candour.proof.Octets;

/**
 * A file uploaded with a form.
 *
 * @param name the file name given by the browser
 * @param tooLarge whether it exceeded the endpoint's limit, in which case the content is empty
 */
public record ChosenFile(String name, Octets content, boolean tooLarge) {
  static final String OF_REQUEST = "org.candour.web.file";

  /** Returns the request's file, or empty if the user selected none. */
  public static Optional<ChosenFile> of(HttpServletRequest request) {
    return request.getAttribute(OF_REQUEST) instanceof ChosenFile file
        ? Optional.of(file).filter(its -> !its.name().isEmpty())
        : Optional.empty();
  }
}

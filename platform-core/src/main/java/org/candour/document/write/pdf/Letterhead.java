package org.candour.document.write.pdf;

import java.util.List;
import java.util.Optional;

/**
 * The sender's details at the top of a letter or report.
 *
 * @param contact the address, telephone number and email address, one line each
 */
public record Letterhead(String organisation, List<String> contact, Optional<Logo> logo) {

  public Letterhead {
    contact = List.copyOf(contact);
  }

  /** Returns the details as the one line below the sender's name. */
  public String contactLine() {
    return String.join(" · ", contact).replaceAll(",?\\s*\\n\\s*", ", ");
  }
}

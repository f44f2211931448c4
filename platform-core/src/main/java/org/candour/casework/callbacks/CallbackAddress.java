package org.candour.casework.callbacks;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import org.candour.rule.Reason;

/**
 * Validates a webhook URL entered by a user.
 *
 * @param network the SSRF guard that rejects private addresses
 */
record CallbackAddress(String typed, OwnNetwork network) {
  static final String FIELD = "address";
  private static final int LONGEST = 2_000;
  private static final int LONGEST_HOST = 240;

  private Optional<URI> read() {
    try {
      return Optional.of(new URI(typed))
          .filter(its -> its.getHost() != null && its.getHost().length() <= LONGEST_HOST)
          .filter(its -> its.getRawFragment() == null);
    } catch (URISyntaxException none) {
      return Optional.empty();
    }
  }

  /** Returns the host name, with the port if one is given. */
  String server() {
    return read()
        .map(its -> its.getHost() + (its.getPort() < 0 ? "" : ":" + its.getPort()))
        .orElse("");
  }

  /** Returns the reason the URL is unacceptable, if any. */
  Optional<Reason> against() {
    Optional<URI> address = read().filter(its -> its.toASCIIString().length() <= LONGEST);
    if (address.isEmpty() || !isEncrypted(address.get())) {
      return wrong(
          "Enter an address that begins with https://",
          "Copy it from the program that is to be told.");
    }
    if (address.get().getRawUserInfo() != null) {
      return wrong(
          "An address with a name and password in it cannot be used.",
          "Leave them out: the program knows this service by its signature.");
    }
    return network.refusesName(address.get().getHost())
        ? wrong(
            "This address is inside the network of this service, where nothing is sent.",
            "Choose one that is reached from anywhere, or ask whoever runs this service to allow"
                + " it.")
        : Optional.empty();
  }

  /** Requires HTTPS, except that HTTP is accepted for hosts that the operator has allowed. */
  private boolean isEncrypted(URI address) {
    return "https".equalsIgnoreCase(address.getScheme())
        || ("http".equalsIgnoreCase(address.getScheme()) && network.allows(address.getHost()));
  }

  private static Optional<Reason> wrong(String says, String remedy) {
    return Optional.of(Reason.input(FIELD, says).toMend(remedy));
  }
}

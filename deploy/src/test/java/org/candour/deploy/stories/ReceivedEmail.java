package org.candour.deploy.stories;

import biweekly.Biweekly;
import biweekly.ICalendar;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A received email.
 *
 * @param calendar its iCalendar attachment, if any
 */
record ReceivedEmail(String subject, String text, Optional<ICalendar> calendar) {
  private static final Pattern LINK = Pattern.compile("http://\\S+");

  static ReceivedEmail of(MimeMessage mail) throws MessagingException, IOException {
    return new ReceivedEmail(
        mail.getSubject(),
        part(mail, "text/plain").orElse(""),
        part(mail, "text/calendar").map(text -> Biweekly.parse(text).first()));
  }

  private static Optional<String> part(Part part, String type)
      throws MessagingException, IOException {
    if (part.isMimeType(type)) {
      try (InputStream content = part.getInputStream()) {
        return Optional.of(new String(content.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    Optional<String> found = Optional.empty();
    if (part.getContent() instanceof Multipart parts) {
      for (int i = 0; i < parts.getCount() && found.isEmpty(); i++) {
        found = part(parts.getBodyPart(i), type);
      }
    }
    return found;
  }

  boolean has(String... words) {
    return Arrays.stream(words).allMatch(word -> (subject + "\n" + text).contains(word));
  }

  /** Returns the first link whose URL matches. */
  String link(String like) {
    return LINK.matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(link -> link.contains(like))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no link to " + like + " in " + text));
  }
}

package org.candour.deploy.journey;

import com.icegreen.greenmail.util.GreenMailUtil;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the emails that a mail server has received. */
final class Inbox {
  private static final Pattern LINK = Pattern.compile("http://\\S+");

  private Inbox() {}

  /** Returns the first link in the newest email to this address that gives these words. */
  static Optional<URI> link(List<MimeMessage> received, String address, String words) {
    String newest = "";
    try {
      for (MimeMessage mail : received) {
        if (GreenMailUtil.getAddressList(mail.getAllRecipients()).contains(address)) {
          String text = mail.getSubject() + "\n" + text(mail);
          newest = text.contains(words) ? text : newest;
        }
      }
    } catch (MessagingException | IOException e) {
      throw new IllegalStateException(e);
    }
    return LINK.matcher(newest).results().map(link -> URI.create(link.group())).findFirst();
  }

  private static String text(Part part) throws MessagingException, IOException {
    if (part.getContent() instanceof Multipart parts) {
      return text(parts.getBodyPart(0));
    }
    return part.getContent().toString();
  }
}

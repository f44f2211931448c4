package org.candour.deploy.mail;

import jakarta.mail.MessagingException;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLSocketFactory;
import org.candour.casework.mail.OutgoingMail;
import org.candour.casework.mail.WhyNotSent;
import org.candour.casework.mail.WrittenMail;
import org.candour.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

/**
 * One run of the email job. A connection is opened for the first email and reused; if it fails, the
 * rest wait for the next run.
 */
final class MailRound {
  private static final Logger LOG = Logger.getLogger(MailRound.class.getName());

  private final OutgoingMail outgoing;
  private final MailServer server;
  private final Optional<SSLSocketFactory> trusting;
  private @Nullable Relay relay;

  MailRound(OutgoingMail outgoing, MailServer server, Optional<SSLSocketFactory> trusting) {
    this.outgoing = outgoing;
    this.server = server;
    this.trusting = trusting;
  }

  /** Sends the queued emails of these partnerships, one at a time. */
  void deliver(List<PartnershipId> partnerships) {
    try {
      boolean open = true;
      for (PartnershipId p : partnerships) {
        Optional<WrittenMail> mail = open ? outgoing.next(p) : Optional.empty();
        while (mail.isPresent()) {
          open = deliver(mail.get());
          mail = open ? outgoing.next(p) : Optional.empty();
        }
      }
    } finally {
      Optional.ofNullable(relay).ifPresent(Relay::close);
      relay = null;
    }
  }

  /** Returns false if the connection is unusable and the run should stop. */
  private boolean deliver(WrittenMail mail) {
    try {
      Relay over = relay == null ? Relay.connect(server, trusting) : relay;
      relay = over;
      Optional<WhyNotSent> why = over.send(mail);
      if (why.isEmpty()) {
        outgoing.sent(mail);
        return true;
      }
      outgoing.failed(mail, why.get());
      return why.get() != WhyNotSent.AWAY && over.isOpen();
    } catch (MessagingException e) {
      // log only the class: the message may contain what was sent to the server
      LOG.log(Level.WARNING, "The mail server cannot be reached: {0}", e.getClass().getName());
      outgoing.failed(mail, WhyNotSent.AWAY);
      return false;
    }
  }
}

package org.candour.deploy.mail;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLSocketFactory;
import org.candour.application.messaging.mail.MailFailure;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.deploy.jobs.SweepPacer;
import org.candour.domain.tenancy.PartnershipId;
import org.jspecify.annotations.Nullable;

/**
 * One run of the email job. A connection is opened for the first email and reused; if it fails, the
 * rest wait for the next run.
 */
final class MailDeliveryRun {
  private static final Logger LOG = Logger.getLogger(MailDeliveryRun.class.getName());

  /** How often a long run looks for partnerships whose email has become due meanwhile. */
  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(15);

  /** The next run sends the rest. A job that does not end would look stopped. */
  private static final Duration LONGEST_RUN = Duration.ofMinutes(5);

  private final MailOutbox outbox;
  private final SmtpServerConfig server;
  private final Optional<SSLSocketFactory> trusting;
  private final SendRate rate;
  private @Nullable SmtpConnection relay;

  MailDeliveryRun(
      MailOutbox outbox,
      SmtpServerConfig server,
      Optional<SSLSocketFactory> trusting,
      SendRate rate) {
    this.rate = rate;
    this.outbox = outbox;
    this.server = server;
    this.trusting = trusting;
  }

  /**
   * Sends the queued emails, one from each partnership in turn, so that none waits for a backlog.
   *
   * @param due looks up the partnerships at the start, and again while the run lasts
   * @return every partnership that was due
   */
  Set<PartnershipId> deliver(
      Supplier<List<PartnershipId>> due, InstantSource clock, SweepPacer pacer) {
    Set<PartnershipId> all = new LinkedHashSet<>(due.get());
    try (SweepPacer.Sweep sweep = pacer.begin()) {
      Instant endAt = clock.instant().plus(LONGEST_RUN);
      Deque<PartnershipId> waiting = new ArrayDeque<>(all);
      Instant refreshAt = clock.instant().plus(REFRESH_INTERVAL);
      while (!waiting.isEmpty() && rate.allowsAnother() && refreshAt.isBefore(endAt)) {
        if (!clock.instant().isBefore(refreshAt)) {
          List<PartnershipId> found = due.get();
          found.stream().filter(next -> !waiting.contains(next)).forEach(waiting::addFirst);
          all.addAll(found);
          refreshAt = clock.instant().plus(REFRESH_INTERVAL);
        }
        PartnershipId partnership = waiting.removeFirst();
        // waiting for the mail server costs nothing, so only the writing is paced
        Optional<RenderedMail> mail = sweep.visit(() -> outbox.next(partnership));
        if (mail.isPresent()) {
          rate.count();
          if (!deliver(mail.get())) {
            break;
          }
          waiting.addLast(partnership);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      Optional.ofNullable(relay).ifPresent(SmtpConnection::close);
      relay = null;
    }
    return all;
  }

  /** Returns false if the connection is unusable and the run should stop. */
  private boolean deliver(RenderedMail mail) {
    try {
      SmtpConnection over = relay == null ? SmtpConnection.connect(server, trusting) : relay;
      relay = over;
      Optional<MailFailure> why = over.send(mail);
      if (why.isEmpty()) {
        outbox.markSent(mail);
        return true;
      }
      outbox.markFailed(mail, why.get());
      return !why.get().affectsAll() && over.isOpen();
    } catch (AuthenticationFailedException e) {
      LOG.warning(() -> "The mail server refused the sign-in: " + SmtpConnection.replyCode(e));
      outbox.markFailed(mail, MailFailure.SIGN_IN_REFUSED);
      return false;
    } catch (MessagingException e) {
      // log only the class: the message may contain what was sent to the server
      LOG.log(Level.WARNING, "The mail server cannot be reached: {0}", e.getClass().getName());
      outbox.markFailed(mail, MailFailure.AWAY);
      return false;
    }
  }
}

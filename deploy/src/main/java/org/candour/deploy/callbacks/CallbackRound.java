package org.candour.deploy.callbacks;

import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.candour.casework.callbacks.OutgoingChanges;
import org.candour.casework.callbacks.WhyNotTold;
import org.candour.casework.callbacks.WrittenChange;
import org.candour.tenancy.PartnershipId;

/**
 * One run of the webhook delivery job.
 *
 * @param service the public URL of this service
 */
record CallbackRound(OutgoingChanges outgoing, CallbackRequest request, URI service) {
  private static final Logger LOG = Logger.getLogger(CallbackRound.class.getName());
  private static final int TAKEN = 200;
  private static final int NOT_TAKEN = 300;

  /**
   * The limit on deliveries per partnership per run, so that a large backlog does not delay the
   * others.
   */
  private static final int MOST = 200;

  void tell(List<PartnershipId> partnerships) {
    for (PartnershipId p : partnerships) {
      try {
        tell(p);
      } catch (RuntimeException e) {
        LOG.log(Level.WARNING, e, () -> "no program could be told in " + p);
      }
    }
  }

  private void tell(PartnershipId p) {
    Optional<WrittenChange> change = outgoing.next(p);
    for (int told = 1; change.isPresent(); told++) {
      tell(change.get());
      change = told < MOST ? outgoing.next(p) : Optional.empty();
    }
  }

  private void tell(WrittenChange change) {
    String body = change.body(service);
    try {
      int status = request.post(change.address(), change.headers(body, Instant.now()), body);
      if (status >= TAKEN && status < NOT_TAKEN) {
        outgoing.sent(change);
      } else {
        outgoing.failed(change, WhyNotTold.answered(status));
      }
    } catch (CallbackRequest.Inside inside) {
      outgoing.failed(change, WhyNotTold.INSIDE);
    } catch (IOException away) {
      // log only the class: the message may contain the URL, which may embed credentials
      LOG.log(Level.FINE, "a program was not reached: {0}", away.getClass().getName());
      outgoing.failed(change, WhyNotTold.AWAY);
    }
  }
}

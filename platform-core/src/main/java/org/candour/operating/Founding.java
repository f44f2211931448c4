package org.candour.operating;

import java.time.Instant;
import org.candour.casework.store.Store;
import org.candour.casework.store.StoredCalendar;
import org.candour.casework.store.StoredFramework;
import org.candour.framework.Framework;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;

/** Creates a new partnership's initial rows: the partnership, its framework and its calendar. */
public final class Founding {
  private Founding() {}

  /** Creates the partnership with this framework text and a calendar with no closures. */
  public static void open(
      Store.Tx tx, PartnershipId p, Framework framework, Octets text, Instant now) {
    open(tx, p, framework, text, Octets.utf8(""), now);
  }

  /** Creates the partnership with this framework text and these closures. */
  public static void open(
      Store.Tx tx,
      PartnershipId p,
      Framework framework,
      Octets text,
      Octets closures,
      Instant now) {
    tx.partnerships().open(p, framework.name(), now);
    tx.partnerships().publish(p, published(framework, text, now));
    tx.partnerships().keep(p, new StoredCalendar(1, now, closures));
  }

  /** Converts a framework's text to its stored form. */
  public static StoredFramework published(Framework framework, Octets text, Instant now) {
    return new StoredFramework(
        framework.version(), framework.inForceFrom(), text, text.sha256(), now);
  }
}

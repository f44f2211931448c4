package org.candour.persistence.jpa;

import java.util.List;
import org.candour.proof.ByteString;

/** The composite key (partnership, secret). */
class InvitationKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  byte[] secret = {};

  @Override
  List<Object> parts() {
    return List.of(partnership, ByteString.of(secret));
  }
}

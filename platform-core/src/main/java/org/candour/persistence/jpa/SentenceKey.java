package org.candour.persistence.jpa;

import java.util.List;
import org.candour.proof.ByteString;

/** The composite key (partnership, sentence). */
class SentenceKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  byte[] sentence = {};

  @Override
  List<Object> parts() {
    return List.of(partnership, ByteString.of(sentence));
  }
}

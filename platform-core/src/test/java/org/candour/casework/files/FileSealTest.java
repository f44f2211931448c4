package org.candour.casework.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.security.GeneralSecurityException;
import javax.crypto.SecretKey;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An encrypted file chunk")
class FileSealTest {
  private static final FileKeys KEYS = new FileKeys(Octets.of(new byte[32]));
  private static final SecretKey KENT = KEYS.of(new PartnershipId("kent"));
  private static final SecretKey ESSEX = KEYS.of(new PartnershipId("essex"));
  private static final byte[] PIECE = new byte[10_000];

  @Test
  void opens_with_the_key_of_its_partnership_and_no_other() throws GeneralSecurityException {
    FileSeal seal = FileSeal.begun("f1");
    byte[] sealed = seal.seal(0, true, PIECE, PIECE.length);
    Octets key = seal.sealedKey(KENT);
    assertArrayEquals(PIECE, FileSeal.of("f1", key, KENT).open(0, true, sealed));
    assertThrows(GeneralSecurityException.class, () -> FileSeal.of("f1", key, ESSEX));
    assertThrows(GeneralSecurityException.class, () -> FileSeal.of("f2", key, KENT));
    Octets moved = MovedKey.of("f1", key, KENT, ESSEX);
    assertNotEquals(key, moved);
    assertArrayEquals(PIECE, FileSeal.of("f1", moved, ESSEX).open(0, true, sealed));
  }

  @Test
  void is_noticed_where_it_was_moved_changed_or_the_rest_was_cut_off()
      throws GeneralSecurityException {
    FileSeal seal = FileSeal.begun("f1");
    byte[] sealed = seal.seal(1, false, PIECE, PIECE.length);
    assertThrows(GeneralSecurityException.class, () -> seal.open(0, false, sealed));
    assertThrows(GeneralSecurityException.class, () -> seal.open(1, true, sealed));
    sealed[5] ^= 1;
    assertThrows(GeneralSecurityException.class, () -> seal.open(1, false, sealed));
  }
}

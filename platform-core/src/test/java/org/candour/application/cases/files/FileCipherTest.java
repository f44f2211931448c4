package org.candour.application.cases.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.security.GeneralSecurityException;
import javax.crypto.SecretKey;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An encrypted file chunk")
class FileCipherTest {
  private static final FileKeys KEYS = new FileKeys(ByteString.of(new byte[32]));
  private static final SecretKey KENT = KEYS.of(new PartnershipId("kent"));
  private static final SecretKey ESSEX = KEYS.of(new PartnershipId("essex"));
  private static final byte[] PIECE = new byte[10_000];

  @Test
  void decrypts_only_with_the_key_of_its_partnership() throws GeneralSecurityException {
    FileCipher cipher = FileCipher.withNewKey("f1");
    byte[] sealed = cipher.encrypt(0, true, PIECE, PIECE.length);
    ByteString key = cipher.wrappedKey(KENT);
    assertArrayEquals(PIECE, FileCipher.of("f1", key, KENT).decrypt(0, true, sealed));
    assertThrows(GeneralSecurityException.class, () -> FileCipher.of("f1", key, ESSEX));
    assertThrows(GeneralSecurityException.class, () -> FileCipher.of("f2", key, KENT));
    ByteString moved = FileKeyRewrapper.of("f1", key, KENT, ESSEX);
    assertNotEquals(key, moved);
    assertArrayEquals(PIECE, FileCipher.of("f1", moved, ESSEX).decrypt(0, true, sealed));
  }

  @Test
  void reveals_moving_tampering_and_truncation() throws GeneralSecurityException {
    FileCipher cipher = FileCipher.withNewKey("f1");
    byte[] sealed = cipher.encrypt(1, false, PIECE, PIECE.length);
    assertThrows(GeneralSecurityException.class, () -> cipher.decrypt(0, false, sealed));
    assertThrows(GeneralSecurityException.class, () -> cipher.decrypt(1, true, sealed));
    sealed[5] ^= 1;
    assertThrows(GeneralSecurityException.class, () -> cipher.decrypt(1, false, sealed));
  }
}

package org.candour.application.people.auth;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Optional;
import org.candour.application.common.crypto.AesGcmCipher;
import org.candour.application.common.crypto.Secret;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A browser's secret")
class SecretTest {
  private static final ByteString TEXT = ByteString.utf8("Alex was seen on Monday");

  @Test
  void is_unique_and_round_trips_through_its_text_form() {
    Secret secret = Secret.generate();
    assertNotEquals(secret.value(), Secret.generate().value());
    assertEquals(secret.hash(), Secret.of(secret.value()).orElseThrow().hash());
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(
      strings = {
        "",
        "short",
        "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=",
        "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
      })
  void rejects_any_other_cookie_value(String cookie) {
    assertEquals(Optional.empty(), Secret.of(cookie).map(Secret::value));
  }

  @Test
  void does_not_appear_in_stored_derived_or_printed_values() {
    Secret secret = Secret.generate();
    assertFalse(secret.hash().hex().contains(secret.value()));
    assertFalse(secret.toString().contains(secret.value()));
    assertArrayEquals(secret.derive("a"), secret.derive("a"));
    assertFalse(Arrays.equals(secret.derive("a"), secret.derive("b")));
  }

  @Nested
  @DisplayName("encrypts so that the ciphertext")
  class Encrypted {
    private final Secret secret = Secret.generate();
    private final ByteString sealed = AesGcmCipher.of(secret, "text", "about").encrypt(TEXT);

    @Test
    void can_be_read_with_it() {
      assertEquals(Optional.of(TEXT), AesGcmCipher.of(secret, "text", "about").decrypt(sealed));
    }

    @Test
    void reveals_nothing_and_differs_every_time() {
      assertFalse(sealed.hex().contains(TEXT.hex()));
      assertNotEquals(sealed, AesGcmCipher.of(secret, "text", "about").encrypt(TEXT));
    }

    @Test
    void cannot_be_read_with_another_for_another_purpose_or_in_the_place_of_another() {
      assertTrue(AesGcmCipher.of(Secret.generate(), "text", "about").decrypt(sealed).isEmpty());
      assertTrue(AesGcmCipher.of(secret, "other", "about").decrypt(sealed).isEmpty());
      assertTrue(AesGcmCipher.of(secret, "text", "another").decrypt(sealed).isEmpty());
    }

    @Test
    void cannot_be_changed() {
      byte[] bent = sealed.array();
      bent[bent.length - 1] ^= 1;
      assertTrue(AesGcmCipher.of(secret, "text", "about").decrypt(ByteString.of(bent)).isEmpty());
      assertTrue(
          AesGcmCipher.of(secret, "text", "about").decrypt(ByteString.utf8("short")).isEmpty());
    }
  }
}

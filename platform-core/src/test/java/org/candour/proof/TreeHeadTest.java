package org.candour.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.candour.domain.journal.HashChain;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A signed tree head")
class TreeHeadTest {
  private static final ByteString HASH = ByteString.of(new byte[32]);
  private static final TreeHead HEAD =
      new TreeHead(
          "northshire",
          3,
          Instant.parse("2026-01-14T09:15:00.123456Z"),
          12,
          840,
          HASH,
          HASH,
          "0011223344556677");

  @Test
  void round_trips_as_plain_text() {
    assertEquals(
        "candour-head 1\npartnership northshire\ncounter 3\nmade 2026-01-14T09:15:00.123456Z\n"
            + "leaves 12\nentries 840\nroot "
            + "0".repeat(64)
            + "\nprevious "
            + "0".repeat(64)
            + "\nkey 0011223344556677\n",
        HEAD.text());
    assertEquals(HEAD, TreeHead.parse(HEAD.text()));
  }

  @Test
  void is_rejected_unless_in_canonical_form() {
    for (String bent :
        List.of(
            HEAD.text().replace("counter 3", "counter 03"),
            HEAD.text().replace("\n", "\r\n"),
            HEAD.text() + "\n",
            HEAD.text().replace("root 0", "root A"),
            HEAD.text().replace("candour-head 1", "candour-head 2"),
            HEAD.text().replace("made 2026", "made then"),
            "")) {
      assertThrows(IllegalArgumentException.class, () -> TreeHead.parse(bent), bent);
    }
  }

  @Test
  void verifies_only_with_its_own_key() {
    SigningKey key = SigningKey.generate();
    SignedTreeHead signed = key.sign(HEAD);
    assertTrue(key.publicKey().hasSigned(signed));
    assertFalse(SigningKey.generate().publicKey().hasSigned(signed));
    TreeHead later =
        new TreeHead("northshire", 4, HEAD.made(), 12, 840, HASH, HASH, "0011223344556677");
    assertFalse(key.publicKey().hasSigned(new SignedTreeHead(later, signed.signature())));
  }

  @Test
  void is_stored_sequentially_in_a_file() {
    SigningKey key = SigningKey.generate();
    SignedTreeHead signedTreeHead = key.sign(HEAD);
    SignedTreeHead two =
        key.sign(
            new TreeHead(
                "northshire", 4, HEAD.made(), 12, 841, HASH, signedTreeHead.head().hash(), "k"));
    assertEquals(
        List.of(signedTreeHead, two), SignedTreeHead.parse(signedTreeHead.block() + two.block()));
    assertEquals(List.of(), SignedTreeHead.parse(""));
    String cut =
        (signedTreeHead.block() + two.block()).substring(0, signedTreeHead.block().length() + 40);
    assertThrows(IllegalArgumentException.class, () -> SignedTreeHead.parse(cut));
  }

  @Test
  void is_signed_according_to_RFC_8032() {
    // the first test vector of section 7.1, with its seed in PKCS #8
    byte[] prefix = ByteString.hex("302e020100300506032b657004220420").array();
    byte[] seed =
        ByteString.hex("9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60").array();
    byte[] pkcs8 = new byte[48];
    System.arraycopy(prefix, 0, pkcs8, 0, 16);
    System.arraycopy(seed, 0, pkcs8, 16, 32);
    SigningKey key =
        SigningKey.ofPem(
            "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getEncoder().encodeToString(pkcs8)
                + "\n-----END PRIVATE KEY-----\n");
    assertEquals(
        "302a300506032b6570032100"
            + "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
        key.publicKey().encoded().hex());
    assertEquals(
        "e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e065224901555fb8821590a33bacc61e39701"
            + "cf9b46bd25bf5f0595bbe24655141438e7a100b",
        key.sign(ByteString.of(new byte[0])).hex());
    assertTrue(key.isConsistent());
  }

  @Test
  void uses_a_key_that_round_trips_through_its_file() {
    SigningKey key = SigningKey.generate();
    SigningKey again = SigningKey.ofPem(key.pem());
    assertEquals(key.publicKey(), again.publicKey());
    assertTrue(again.isConsistent());
    assertTrue(key.publicKey().hasSigned(again.sign(HEAD)));
    assertThrows(IllegalArgumentException.class, () -> SigningKey.ofPem("nothing"));
    assertThrows(
        IllegalArgumentException.class,
        () -> SigningKey.ofPem("-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----"));
  }

  @Test
  void identifies_keys_by_an_id_derived_from_them() {
    VerificationKey key = SigningKey.generate().publicKey();
    VerificationKey other = SigningKey.generate().publicKey();
    assertEquals(List.of(key, other), VerificationKey.parse(key.line() + other.line()));
    assertFalse(new VerificationKey(other.id(), key.encoded()).hasValidId());
    String swapped = other.id() + key.line().substring(key.id().length());
    assertThrows(IllegalArgumentException.class, () -> VerificationKey.parse(swapped));
  }

  @Test
  void uses_the_same_hashes_as_the_journal() {
    byte[] stored = {1, 2, 3};
    byte[] previous = Sha256.commitment(HASH, HASH).array();
    assertEquals(
        ByteString.of(HashChain.next(previous, "northshire", "case-1", 7, 1, stored)),
        Sha256.entry(ByteString.of(previous), "northshire", "case-1", 7, 1, ByteString.of(stored)));
    assertEquals(
        ByteString.of(HashChain.commitment(previous, stored)),
        Sha256.commitment(ByteString.of(previous), ByteString.of(stored)));
    assertEquals(ByteString.of(HashChain.start()), Sha256.START);
  }

  @Test
  void has_leaves_that_round_trip() {
    MerkleLeaf leaf = new MerkleLeaf(MerkleLeaf.Kind.JOURNAL, "01hv", 12, HASH, HASH);
    assertEquals(
        "candour-leaf 1 journal 01hv 12 " + "0".repeat(64) + " " + "0".repeat(64), leaf.line());
    assertEquals(leaf, MerkleLeaf.parse(leaf.line()));
    for (String bent :
        List.of(leaf.line() + " ", leaf.line().replace(" 12 ", " 012 "), "candour-leaf 1")) {
      assertThrows(IllegalArgumentException.class, () -> MerkleLeaf.parse(bent), bent);
    }
  }
}

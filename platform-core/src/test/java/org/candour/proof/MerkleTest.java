package org.candour.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An RFC 6962 Merkle tree")
class MerkleTest {
  /** The test leaves used by Certificate Transparency implementations. */
  private static final List<String> LEAVES =
      List.of(
          "",
          "00",
          "10",
          "2021",
          "3031",
          "40414243",
          "5051525354555657",
          "606162636465666768696a6b6c6d6e6f");

  private static List<ByteString> hashed(int many) {
    return LEAVES.subList(0, many).stream().map(ByteString::hex).map(Merkle::leaf).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "0, e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
    "1, 6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d",
    "2, fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125",
    "3, aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77",
    "4, d37ee418976dd95753c1c73862b9398fa2a2cf9b4ff0fdfe8b30cd95209614b7",
    "5, 4e3bbb1f7b478dcfe71fb631631519a3bca12c9aefca1612bfce4c13a86264d4",
    "6, 76e67dadbcdf1e10e1b74ddc608abd2f98dfb16fbce75277b5232a127f2087ef",
    "7, ddb89be403809e325750d3d263cd78929c2942b7942a34b77e122c9594a74c8c",
    "8, 5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328"
  })
  void has_the_roots_that_are_published_for_known_leaves(int many, String root) {
    assertEquals(root, root(hashed(many)).hex());
  }

  private static List<ByteString> numbered(int many) {
    List<ByteString> leaves = new ArrayList<>();
    for (int i = 0; i < many; i++) {
      leaves.add(Merkle.leaf(ByteString.utf8("leaf " + i)));
    }
    return leaves;
  }

  @Test
  void has_an_inclusion_proof_for_every_leaf_that_fails_for_any_other_leaf_or_index() {
    for (int size = 1; size <= 40; size++) {
      List<ByteString> leaves = numbered(size);
      ByteString root = root(leaves);
      for (int i = 0; i < size; i++) {
        List<ByteString> path = Merkle.path(leaves, i);
        assertTrue(Merkle.verifyInclusion(leaves.get(i), i, size, path, root), i + " of " + size);
        ByteString other = Merkle.leaf(ByteString.utf8("another"));
        assertFalse(Merkle.verifyInclusion(other, i, size, path, root));
        assertFalse(Merkle.verifyInclusion(leaves.get(i), i, size, path, other));
        assertFalse(Merkle.verifyInclusion(leaves.get(i), size, size, path, root));
        if (size > 1) {
          assertFalse(
              Merkle.verifyInclusion(leaves.get(i), i ^ 1, size, path, root), i + " of " + size);
          assertFalse(
              Merkle.verifyInclusion(leaves.get(i), i, size, path.subList(1, path.size()), root));
        }
      }
    }
  }

  @Test
  void tells_a_node_from_a_leaf_of_the_same_bytes() {
    List<ByteString> leaves = numbered(2);
    byte[] both = new byte[64];
    System.arraycopy(leaves.get(0).array(), 0, both, 0, 32);
    System.arraycopy(leaves.get(1).array(), 0, both, 32, 32);
    assertFalse(root(leaves).equals(Merkle.leaf(ByteString.of(both))));
  }

  @Test
  void built_incrementally_has_the_same_root_as_one_built_at_once() {
    Random chance = new Random(7);
    PartnershipMerkleTree kept = new PartnershipMerkleTree();
    for (int round = 0; round < 300; round++) {
      int puts = chance.nextInt(4);
      for (int i = 0; i < puts; i++) {
        String id = Integer.toString(chance.nextInt(120));
        ByteString hash = ByteString.of(new byte[] {(byte) chance.nextInt()});
        kept.put(new MerkleLeaf(MerkleLeaf.Kind.JOURNAL, id, 1 + chance.nextInt(9), hash, hash));
      }
      List<ByteString> all = kept.leaves().stream().map(MerkleLeaf::leafHash).toList();
      assertEquals(root(all), kept.root(), "round " + round);
      assertEquals(kept.leaves().stream().sorted().toList(), kept.leaves());
      assertEquals(kept.leaves().stream().mapToLong(MerkleLeaf::sequence).sum(), kept.entries());
    }
    assertEquals(-1, kept.index("journal nowhere"));
    String key = kept.leaves().get(5).key();
    assertEquals(5, kept.index(key));
    ByteString leaf = kept.leaves().get(5).leafHash();
    assertTrue(Merkle.verifyInclusion(leaf, 5, kept.size(), kept.path(5), kept.root()));
  }

  private static ByteString root(List<ByteString> leaves) {
    MerkleFrontier frontier = new MerkleFrontier();
    leaves.forEach(frontier::add);
    return frontier.root();
  }
}

package org.candour.document.read.inspect;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads everything that is stored in a file, whether or not a reader is shown it. */
public final class TextInspector {

  private static final int MAX_CHARACTERS = 5_000_000;

  private final List<TextBlock> blocks = new ArrayList<>();
  private final Map<UncheckedKind, Integer> unchecked = new EnumMap<>(UncheckedKind.class);
  private long characters;

  private TextInspector() {}

  /** Reads a file of this media type. A failure is reported as unchecked, never thrown. */
  public static InspectedText inspect(String mediaType, byte[] content) {
    TextInspector text = new TextInspector();
    try {
      if (mediaType.equals("application/pdf")) {
        new PdfTextReader(text).read(content);
      } else if (mediaType.contains("openxmlformats") || mediaType.contains("opendocument")) {
        new OfficePackageReader(text).read(content, mediaType.contains("spreadsheetml"));
      } else if (mediaType.equals("application/x-ole-storage")) {
        new OldWordReader(text).read(content);
      } else if (mediaType.equals("text/plain")) {
        text.add(TextLocation.BODY, decode(content));
      } else {
        text.addUnchecked(
            mediaType.startsWith("image/") ? UncheckedKind.PICTURE : UncheckedKind.UNREADABLE_FILE);
      }
    } catch (IOException | RuntimeException | StackOverflowError unreadable) {
      text.addUnchecked(UncheckedKind.UNREADABLE_FILE);
    }
    return new InspectedText(text.blocks, text.unchecked);
  }

  private static String decode(byte[] content) {
    if (content.length > 1 && (content[0] & 0xff) + (content[1] & 0xff) == 0xff + 0xfe) {
      return new String(content, StandardCharsets.UTF_16);
    }
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
    } catch (CharacterCodingException notUtf8) {
      return new String(content, Charset.forName("windows-1252"));
    }
  }

  void add(TextLocation location, @Nullable String text) {
    if (text != null) {
      add(TextBlock.of(location, text));
    }
  }

  void add(TextBlock block) {
    if (block.spans().isEmpty() || block.text().isBlank()) {
      return;
    }
    characters += block.text().length();
    if (characters > MAX_CHARACTERS) {
      throw new IllegalStateException("The file holds too much text to search");
    }
    blocks.add(block);
  }

  void addUnchecked(UncheckedKind kind) {
    unchecked.merge(kind, 1, Integer::sum);
  }
}

package org.candour.persistence.row;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Converter;
import org.candour.proof.Octets;
import org.jspecify.annotations.Nullable;

/** Maps byte strings to binary columns unchanged. Public because EclipseLink instantiates it. */
@Converter(autoApply = true)
public class BytesColumn implements AttributeConverter<Octets, byte[]> {
  @Override
  public byte @Nullable [] convertToDatabaseColumn(@Nullable Octets bytes) {
    return bytes == null ? null : bytes.array();
  }

  @Override
  public @Nullable Octets convertToEntityAttribute(byte @Nullable [] column) {
    return column == null ? null : Octets.of(column);
  }
}

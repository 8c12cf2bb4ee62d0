print("found", __file__)
